package io.reprise.broker.engine.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.erasure.ErasurePlace;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.MalformedWireException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Pins the bytes that erasures store. Databases hold them, so the files never change. */
class StoredErasureFormat2Test {
    private static final long TIME = 1_700_000_000_000L;

    @Test
    void effectKeepsItsFormat() throws IOException {
        assertStoredAs(
                "effect-64-format-2.hex", List.of(), List.of(new Effect.Erased(new long[] {7, 300, 899}, new long[] {300
                })));
    }

    @Test
    void holeKeepsItsFormat() throws IOException {
        MessageSlot slot = new MessageSlot(
                900,
                "t",
                1_024,
                4,
                true,
                true,
                TIME,
                0,
                new SubjectPosition(7, 3),
                List.of(),
                new BodyLocation(null, 0, 1_050, 77),
                true,
                0,
                false,
                null);

        assertStoredAs("hole-format-2.hex", List.of(slot.erased()), List.of());
    }

    @Test
    void jobKeepsItsFormat() throws IOException {
        JobRecord job = new JobRecord(
                new JobRecord.Request("ann", TIME, 500, 900, true), new Criteria("kü = 1", "t/>", Set.of(7L, 300L)));
        job.phase = JobRecord.Phase.SCRUB_LOG;
        job.scannedCommitNo = 520;
        job.searchEndCommitNo = 510;
        job.nextRoundCommitNo = 400;
        job.unreadable = 2;
        job.msgIds.add(new long[] {7, 300});
        job.held.add(300);
        job.commitNos.addLong(5);
        job.copiedLive.add(77);
        job.addPending(ErasurePlace.TRANSACTION, -5);

        byte[] stored = assertGolden("job-format-2.hex", job.encode());

        assertThat(JobRecord.decode(stored).encode()).isEqualTo(stored);
        stored[10] ^= 1;
        assertThatThrownBy(() -> JobRecord.decode(stored)).isInstanceOf(MalformedWireException.class);
    }

    private void assertStoredAs(String name, List<MessageSlot> messages, List<Effect> effects) throws IOException {
        EntryHead head = new EntryHead(900, TIME, 0, 0, messages, effects);
        assertThat(EntryCodec.decode(assertGolden(name, EntryCodec.encode(head))))
                .usingRecursiveComparison()
                .isEqualTo(head);
    }

    private byte[] assertGolden(String name, byte[] encoded) throws IOException {
        try (InputStream file = Objects.requireNonNull(getClass().getResourceAsStream(name))) {
            assertThat(HexFormat.of().formatHex(encoded))
                    .as(name)
                    .isEqualTo(new String(file.readAllBytes(), StandardCharsets.US_ASCII).strip());
            return encoded;
        }
    }
}
