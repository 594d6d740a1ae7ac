package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RangeReaderTest {
    @Test
    void readsByteRangesAcrossLogRowsAndBodyChunksAndOmitsMissingOnes() {
        byte[] bytes = new byte[Uploads.CHUNK_BYTES + 1_000];
        new Random(1).nextBytes(bytes);
        try (VpnStore store = TestDatabase.shared().openVpn(TestDatabase.newVpn(), "node")) {
            long first = store.openingCommitNo() + 1;
            List<LogEntry> entries = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                entries.add(TestDatabase.entry(store, first + i, Arrays.copyOfRange(bytes, i, 500)));
                store.append(entries.get(i));
            }
            UploadRef upload = new UploadRef(store.epoch(), store.upload(bytes));
            List<ContentRange> inLog =
                    List.of(range(entries.get(1), 200), range(entries.get(0), 0), range(entries.get(1), 7));
            List<ContentRange> uploaded =
                    List.of(range(upload, 3), range(upload, Uploads.CHUNK_BYTES + 5), range(upload, 900));
            List<ContentRange> all = new ArrayList<>(inLog);
            all.addAll(uploaded);
            all.add(range(entries.get(2), entries.get(2).bodyBytes() - 1));
            all.add(range(upload, Uploads.CHUNK_BYTES - 1));
            all.add(range(new UploadRef(store.epoch(), 99), 0));

            Map<ContentRange, byte[]> contents = store.readRanges(all);

            assertThat(contents).hasSize(6);
            inLog.forEach(range -> assertThat(contents.get(range))
                    .isEqualTo(slice(
                            Objects.requireNonNull(entries.get((int) (range.commitNo() - first))
                                    .body()),
                            range)));
            uploaded.forEach(range -> assertThat(contents.get(range)).isEqualTo(slice(bytes, range)));
        }
    }

    private static ContentRange range(LogEntry entry, int offset) {
        return new ContentRange(entry.commitNo(), entry.bodyBytes(), new BodyLocation(null, offset, 50, 0));
    }

    private static ContentRange range(UploadRef upload, int offset) {
        return new ContentRange(0, 0, new BodyLocation(upload, offset, 50, 0));
    }

    private static byte[] slice(byte[] bytes, ContentRange range) {
        BodyLocation at = range.location();
        return Arrays.copyOfRange(bytes, at.offset(), at.offset() + at.length());
    }
}
