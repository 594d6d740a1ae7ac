package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.it.process.FaultyProxy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    void deletesManyUploadsInFewTransactions() {
        List<UploadRef> uploads = new ArrayList<>(List.of(upload(new byte[17 * MIB])));
        store.close();
        store = TestDatabase.shared().openVpn(vpn, "node");
        IntStream.range(0, 30).forEach(i -> uploads.add(upload(new byte[10])));
        UploadRef kept = uploads.remove(1);
        long before = transactions();

        store.deleteUploads(uploads);

        assertThat(transactions() - before).isEqualTo(4);
        assertThat(TestDatabase.queryLongs("SELECT upload FROM body_chunk WHERE vpn = '" + vpn + "'"))
                .containsExactly(kept.upload());
        assertThat(store.uploadLength(kept)).isEqualTo(10);
    }

    @Test
    void anUploadOfOneChunkTakesFewRoundTrips() throws IOException {
        store.close();
        try (FaultyProxy proxy = new FaultyProxy(MariaDbServer.shared().port(), TestDatabase.MARKER);
                Database database = TestDatabase.connect(proxy.port());
                VpnStore uploader = database.openVpn(vpn, "node")) {
            long unused = uploader.upload(new byte[10]);
            long before = proxy.roundTrips();

            long upload = uploader.upload(new byte[10]);

            assertThat(proxy.roundTrips() - before).isLessThanOrEqualTo(4);
            assertThat(uploader.uploadLength(new UploadRef(uploader.epoch(), upload)))
                    .isEqualTo(10);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE vpn_owner SET touch = 0",
                "UPDATE vpn_owner SET epoch = epoch + 1",
                "DELETE FROM log_entry"
            })
    void anUploadFailsAfterATakeoverOrALostWrite(String change) {
        upload(new byte[10]);
        TestDatabase.execute(change + " WHERE vpn = '" + vpn + "'");

        assertThatThrownBy(() -> upload(new byte[10])).isInstanceOf(StoreUnavailableException.class);
    }

    private long transactions() {
        return TestDatabase.queryLongs("SELECT touch FROM vpn_owner WHERE vpn = '" + vpn + "'")
                .get(0);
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
