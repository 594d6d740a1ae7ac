package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.log.UploadRef;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that large bodies are uploaded in advance, can be read in parts, and are deleted when no commit refers to them
 * [LOG.md L4].
 */
@Timeout(60)
class L4UploadTest {
    private static final int MIB = 1 << 20;

    private final String vpn = TestDatabase.newVpn();
    private VpnStore store;

    @BeforeEach
    void open() {
        store = TestDatabase.shared().openVpn(vpn, "node");
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void readsAnyRangeOfAnUpload() {
        Random random = new Random(4);
        byte[] content = new byte[3 * MIB + 77];
        random.nextBytes(content);

        UploadRef upload = upload(content);

        int[][] parts = {
            {0, content.length},
            {0, 1},
            {content.length - 1, 1},
            {MIB - 1, 2},
            {MIB, MIB},
            {MIB / 2, 2 * MIB},
            {3 * MIB, 77}
        };
        for (int[] part : parts) {
            assertThat(store.readUpload(upload, part[0], part[1]))
                    .as("from %s, %s bytes", part[0], part[1])
                    .isEqualTo(Arrays.copyOfRange(content, part[0], part[0] + part[1]));
        }
    }

    @Test
    void storesExactlyOneChunkAndEmptyContent() {
        byte[] oneChunk = new byte[MIB];

        assertThat(store.readUpload(upload(oneChunk), 0, MIB)).isEqualTo(oneChunk);
        assertThat(store.readUpload(upload(new byte[0]), 0, 0)).isEmpty();
    }

    @Test
    void readIsTruncatedAtTheEndAndNullAfterDeletion() {
        UploadRef upload = upload(new byte[10]);

        assertThat(store.readUpload(upload, 5, 10)).hasSize(5);
        assertThat(store.readUpload(upload, 10, 10)).isNull();
        store.deleteUploads(List.of(upload));
        assertThat(store.readUpload(upload, 0, 10)).isNull();
    }

    @Test
    void sweepsOnlyUnreferencedUploadsOfFormerOwners() {
        UploadRef referenced = upload(new byte[10]);
        UploadRef unreferenced = upload(new byte[2 * MIB]);
        store.close();
        store = TestDatabase.shared().openVpn(vpn, "node");
        UploadRef inProgress = upload(new byte[10]);

        int swept = store.sweepUploads(Set.of(referenced));

        assertThat(swept).isEqualTo(1);
        assertThat(store.readUpload(referenced, 0, 10)).hasSize(10);
        assertThat(store.readUpload(unreferenced, 0, 10)).isNull();
        assertThat(store.readUpload(inProgress, 0, 10)).hasSize(10);
    }

    @Test
    void chunksOfAFailedUploadAreRemovedWithTheNextDeletion() {
        UploadRef stored = upload(new byte[10]);
        UploadRef failing = new UploadRef(stored.epoch(), stored.upload() + 1);
        TestDatabase.execute("INSERT INTO body_chunk (vpn, epoch, upload, chunk_no, data) VALUES ('" + vpn + "', "
                + failing.epoch() + ", " + failing.upload() + ", 1, 'in the way')");
        assertThatThrownBy(() -> upload(new byte[2 * MIB])).isInstanceOf(RuntimeException.class);
        assertThat(store.readUpload(failing, 0, 10)).hasSize(10);

        store.deleteUploads(List.of());

        assertThat(store.uploadLength(failing)).isZero();
        assertThat(store.uploadLength(stored)).isEqualTo(10);
    }

    @Test
    void reportsTheLengthOfAnUploadOfAnyNumberOfChunks() {
        assertThat(store.uploadLength(upload(new byte[10]))).isEqualTo(10);
        assertThat(store.uploadLength(upload(new byte[2 * MIB + 3]))).isEqualTo(2 * MIB + 3);
        assertThat(store.uploadLength(new UploadRef(store.epoch(), 99))).isZero();
    }

    private UploadRef upload(byte[] content) {
        return new UploadRef(store.epoch(), store.upload(content));
    }
}
