package io.reprise.broker.engine.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.log.Consumption.Commit;
import io.reprise.broker.engine.log.Consumption.Sends;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pins the bytes that replays store from format level 2 on. Databases hold them, so the files never change. */
class StoredReplayFormat2Test {
    private static final long TIME = 1_700_000_000_000L;

    @Test
    void readsAndWritesTheRoutesOfAStart() throws IOException {
        ReplayRoutes routes =
                new ReplayRoutes("kü = 1", List.of(new ReplayRoutes.Route("a", "b", "n > 2", true, TIME)));

        assertStoredAs("replay-routes-format-2.hex", start(ReplayScope.REPLACE.with(routes)));
    }

    @Test
    void readsAndWritesTheCreationOfAClientsQueue() {
        ReplayScope scope = ReplayScope.REPLACE.with(new ReplayRoutes("", List.of(), TIME));
        byte[] stored = HexFormat.of().parseHex("00" + "8201" + "0000" + "80d095ffbc31");
        WireWriter out = new WireWriter(16);

        scope.write(out);

        assertThat(out.toByteArray()).isEqualTo(stored);
        assertThat(ReplayScope.read(new WireReader(stored))).isEqualTo(scope);
    }

    @Test
    void anUnknownFlagOfAScopeIsRefused() {
        WireReader stored = new WireReader(HexFormat.of().parseHex("00" + "8002"));

        assertThatThrownBy(() -> ReplayScope.read(stored)).hasMessageContaining("flags 256 of a replay are unknown");
    }

    @Test
    void readsAndWritesTheStartOfAReplayOfConsumedMessages() throws IOException {
        assertStoredAs(
                "replay-consumed-format-2.hex",
                start(new ReplayScope("", true).consumedIn(new CommitRange(500, 70_000))));
    }

    @Test
    void readsAndWritesTheMarkOfRecordedAcknowledgements() throws IOException {
        assertStoredAs("effect-26-format-2.hex", new Effect.AcksRecorded(TIME, new TreeMap<>(Map.of(900L, 7L))));
    }

    @Test
    void unconsumedCopiesKeepTheirFormat() throws IOException {
        assertStoredAs("effect-39-format-2.hex", new Effect.ReplayUnconsumed(300, 2, 3, 1));
    }

    @Test
    void readsAndWritesTheStartOfAReplayFromARestorePoint() throws IOException {
        ReplayScope scope = new ReplayScope("", true)
                .consumedIn(new CommitRange(500, 70_000))
                .rollingForward(new RollForward(499, 70_001, List.of(7L, 899L)));

        assertStoredAs("replay-restore-point-format-2.hex", start(scope));
    }

    @Test
    void theOrderOfWorkKeepsItsFormat() throws IOException {
        List<Consumption> consumed = List.of(
                new Consumption(300, 899, 500L << 20, 0, null),
                new Consumption(300, 7, (500L << 20) + 3, 0, null),
                new Consumption(2, 8, (498L << 20) + 4, 450, new DeadLetter(DeathReason.TTL, "kü", TIME, 3)));

        assertStoredAs("effect-27-format-3.hex", new Effect.Consumed(TIME, consumed));
        assertStoredAs(
                "prepared-order-format-3.hex",
                new Effect.BranchPrepared(
                        new BranchId(1, new byte[] {1}, new byte[] {2}),
                        new Effect.PreparedWork(List.of(), List.of(), List.of(), true, consumed)));
    }

    @Test
    void theDigestOfSendsKeepsItsFunctionAndFormat() throws IOException {
        Message sent =
                Message.to(TopicName.of("t")).build().withBody(new byte[] {7}).withProperties(Map.of("n", 41));
        Sends sends = new Sends(Sends.Kind.SENT, 2, SendsDigest.of(List.of(sent), false));
        List<Consumption> consumed = List.of(
                new Consumption(300, 899, 500L << 20, 0, null, new Commit(true, false, true, false), sends),
                new Consumption(300, 7, (500L << 20) + 3, 0, null, new Commit(false, true, false, false), null));

        assertStoredAs("effect-27-format-4.hex", new Effect.Consumed(TIME, consumed));
    }

    @Test
    void bothDigestsOfAMapKeepTheirFunctionAndFormat() throws IOException {
        WireWriter body = new WireWriter(16);
        TypedValues.writeMap(body, new TreeMap<>(Map.of("a", 1, "b", "ü")));
        List<Message> sent = List.of(Message.to(TopicName.of("t"))
                .body(BodyKind.MAP, body.toByteArray())
                .build());
        List<Consumption> consumed = Stream.of(true, true, false)
                .map(unordered -> new Consumption(
                        300,
                        899,
                        500L << 20,
                        0,
                        null,
                        new Commit(true, false, false, unordered),
                        new Sends(Sends.Kind.SENT, 1, SendsDigest.of(sent, unordered))))
                .toList();

        assertStoredAs("effect-27-format-5.hex", new Effect.Consumed(TIME, consumed));
    }

    @Test
    void aRedoKeepsItsFormat() throws IOException {
        assertStoredAs("effect-28-format-3.hex", new Effect.RedoAdvanced(300, 2, 500L << 20));
        assertStoredAs(
                "replay-redo-format-3.hex",
                start(new ReplayScope("", true).redoing(new Redo(Redo.Kind.SERIAL_RECOVERY, true, 9))));
    }

    @Test
    void aMovableStartKeepsItsFormat() throws IOException {
        assertStoredAs("replay-movable-start-format-5.hex", start(ReplayScope.REPLACE.withMovableStart()));
    }

    @Test
    void aMergeAndADiscardKeepTheirFormat() throws IOException {
        assertStoredAs("replay-merge-format-7.hex", start(ReplayScope.REPLACE.discardingThrough(300)));
        assertStoredAs("effect-44-format-7.hex", new Effect.ReplayDiscarded(300, 2, 18));
    }

    private static Effect start(ReplayScope scope) {
        return new Effect.ReplayStarted(300, 2, 3, 901, List.of(), "", 7, 900, 0, List.of("b"), TIME, scope);
    }

    private void assertStoredAs(String name, Effect effect) throws IOException {
        EntryHead head = new EntryHead(900, TIME, 0, 0, List.of(), List.of(effect));
        try (InputStream file = Objects.requireNonNull(getClass().getResourceAsStream(name))) {
            String golden = new String(file.readAllBytes(), StandardCharsets.US_ASCII).strip();

            assertThat(HexFormat.of().formatHex(EntryCodec.encode(head))).isEqualTo(golden);
            assertThat(EntryCodec.decode(HexFormat.of().parseHex(golden)))
                    .usingRecursiveComparison()
                    .isEqualTo(head);
        }
    }
}
