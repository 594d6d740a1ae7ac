package io.reprise.broker.engine.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.RetiredFormats;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares encoded {@link Effect}s (the changes that a commit records) with golden files, one per type tag. Databases hold these
 * bytes, so the files never change.
 */
class StoredEffectsFormat1Test {
    private static final long TIME = 1_700_000_000_000L;
    private static final BranchId BRANCH = new BranchId(131_077, new byte[] {1, 2, 3}, new byte[] {4});

    static Stream<Arguments> effects() {
        return Stream.of(
                Arguments.of(
                        21,
                        List.of(
                                resolved(TransactionState.HEURISTICALLY_COMMITTED),
                                resolved(TransactionState.HEURISTICALLY_ROLLED_BACK))),
                Arguments.of(22, List.of(new Effect.BranchForgotten(BRANCH))),
                Arguments.of(
                        23, List.of(new Effect.BytesCorrected(300, 2, -70_000), new Effect.BytesCorrected(1, 1, 5))),
                Arguments.of(24, List.of(new Effect.ReplaySkipped(300, 2, 900_000, 900_199, 150))),
                Arguments.of(
                        25,
                        List.of(new Effect.ReplayStarted(
                                300,
                                2,
                                3,
                                900_001,
                                List.of(1),
                                "id",
                                7,
                                900_000,
                                50,
                                List.of("a/>"),
                                TIME,
                                new ReplayScope("kü = 42", true)))),
                Arguments.of(60, List.of(new Effect.Grouped(300, 2, 900_000, 1L << 32))),
                Arguments.of(
                        61,
                        List.of(new Effect.Replaceable(
                                new AckRef(300, 2, 900_000, 70_000), new KeyDigest(-2, 3), TIME, true, 899_995))),
                Arguments.of(62, List.of(new Effect.Withdrawn(900_000))),
                Arguments.of(70, List.of(historyNotes())),
                Arguments.of(63, List.of(new Effect.DuplicateIdsForgotten(900_000))),
                Arguments.of(50, List.of(new Effect.PublisherForgotten("sensor-ü"))));
    }

    private static Effect historyNotes() {
        HistoryNote.Client client = new HistoryNote.Client("shop-ü", "alice");
        HistoryNote.Headers headers = new HistoryNote.Headers("ID:1", "order-1");
        return new Effect.HistoryNotes(List.of(
                new HistoryNote.Sent(900_000, client, headers, List.of(new HistoryNote.Skip(300, "full"))),
                new HistoryNote.Duplicate("t", HistoryNote.Client.UNKNOWN, headers),
                new HistoryNote.Attempt(300, 900_000, 2, HistoryNote.Outcome.BATCH_FAILED, client, "E", "no"),
                new HistoryNote.DeletedName(300, EndpointKind.QUEUE, "q")));
    }

    private static Effect resolved(TransactionState state) {
        return new Effect.BranchResolved(new TransactionView(BRANCH, state, "node-ü", TIME, 300, 2));
    }

    @ParameterizedTest
    @MethodSource("effects")
    void readsAndWritesTheStoredBytes(int tag, List<Effect> effects) throws IOException {
        assertStoredAs("effect-" + tag + "-format-1.hex", List.of(), effects);
    }

    @Test
    void readsAndWritesTheNoteOfACorrection() throws IOException {
        HistoryNote note = new HistoryNote.Corrected(300, 900_001, 900_000, 1_000_001);

        assertStoredAs("history-correction-format-1.hex", List.of(), List.of(new Effect.HistoryNotes(List.of(note))));
    }

    /** Also pins the hash functions, because a key must find the digests that earlier versions stored. */
    @Test
    void readsAndWritesTheKeysOfAMessage() throws IOException {
        Message message = Message.to(TopicName.of("t"))
                .property("JMSXGroupID", "gü")
                .property(KeyProperties.DUPLICATE_ID, "d")
                .property(KeyProperties.CANCEL_SCHEDULED, "s")
                .property("symbol", 42)
                .build();
        MessageKeys keys = RetiredFormats.withoutGroupDigest(MessageKeys.of(message, queue -> 0))
                .withLastValues(Map.of(300L, Objects.requireNonNull(MessageKeys.lastValue(message, "symbol"))));
        MessageSlot slot = TestSlots.published(7, "t", 5, 4, true, false, TIME, 0, List.of(), BodyLocation.NOT_STORED);

        assertStoredAs("keys-format-1.hex", List.of(slot.withKeys(keys)), List.of());
    }

    private void assertStoredAs(String name, List<MessageSlot> messages, List<Effect> effects) throws IOException {
        EntryHead head = new EntryHead(1_000_001, TIME, 1_337, 113_856, messages, effects);
        try (InputStream file = getClass().getResourceAsStream(name)) {
            byte[] golden = HexFormat.of()
                    .parseHex(
                            new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.US_ASCII).strip());

            assertThat(EntryCodec.decode(golden)).isEqualTo(head);
            assertThat(EntryCodec.encode(head)).isEqualTo(golden);
        }
    }
}
