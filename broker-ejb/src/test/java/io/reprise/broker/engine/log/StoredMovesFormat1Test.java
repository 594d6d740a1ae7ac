package io.reprise.broker.engine.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Effect.AttemptsCounted;
import io.reprise.broker.engine.log.Effect.Delayed;
import io.reprise.broker.engine.log.Effect.Horizon;
import io.reprise.broker.engine.log.Effect.Presented;
import io.reprise.broker.engine.log.Effect.Quiesced;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.live.SubjectPosition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Like {@link StoredFormat1Test}, for later additions to format 1: moved messages, records of deliveries in progress (marks), the
 * ids up to which an endpoint may deliver (horizons) and delays. Never change the golden file.
 */
class StoredMovesFormat1Test {
    @Test
    void decodesTheGoldenBytes() throws IOException {
        assertThat(EntryCodec.decode(golden())).usingRecursiveComparison().isEqualTo(head());
    }

    @Test
    void encodesToTheGoldenBytes() throws IOException {
        assertThat(HexFormat.of().formatHex(EntryCodec.encode(head())))
                .isEqualTo(HexFormat.of().formatHex(golden()));
    }

    @Test
    void storesThePossiblyDeliveredFlagAsTagAndFourVarints() {
        EntryHead head = new EntryHead(15, 1, 0, 0, List.of(), List.of(new Effect.Doubted(300, 1, 15, 3)));

        byte[] stored = EntryCodec.encode(head);

        assertThat(HexFormat.of().formatHex(stored)).contains("28ac02010f03");
        assertThat(EntryCodec.decode(stored).effects()).isEqualTo(head.effects());
    }

    @Test
    void writesTheExceptionAfterTheDeadLetterEvent() {
        Alias alias = new Alias(
                7, true, 2, "q", new DeadLetterEvent(DeathReason.REDELIVERY, "q", 1, 5), new DeliveryFailure("E", "m"));
        byte[] head = EntryCodec.encode(new EntryHead(8, 1, 0, 0, List.of(moved(8, true, alias)), List.of()));

        assertThat(HexFormat.of().formatHex(head)).contains("0703020171" + "0001710105" + "0145016d");
    }

    @Test
    void writesTheDetailsOfAFailureAfterItsMessage() {
        DeliveryFailure failure =
                new DeliveryFailure("E", "m", "f", List.of(new DeliveryFailure.Cause("C", "n", "g")), 500, "r");
        Alias alias = new Alias(7, true, 2, "q", new DeadLetterEvent(DeathReason.REDELIVERY, "q", 1, 5), failure);

        byte[] head = EntryCodec.encode(new EntryHead(8, 1, 0, 0, List.of(moved(8, true, alias)), List.of()));

        assertThat(HexFormat.of().formatHex(head))
                .contains("070b020171" + "0001710105" + "0145016d" + "0166" + "01" + "0143016e0167" + "f403" + "0172");
        assertThat(EntryCodec.decode(head).messages().get(0).alias()).isEqualTo(alias);
    }

    @Test
    void writesADeadLettersEarlierSourceQueuesAfterTheAliasKind() {
        Alias alias = new Alias(
                7, true, 2, "d", new DeadLetterEvent(DeathReason.REDELIVERY, "q", 1, 5), null, List.of(300L, 9L));

        byte[] head = EntryCodec.encode(new EntryHead(8, 1, 0, 0, List.of(moved(8, true, alias)), List.of()));

        assertThat(HexFormat.of().formatHex(head)).contains("0705" + "02ac0209" + "020164" + "0001710105");
        assertThat(EntryCodec.decode(head).messages().get(0).alias()).isEqualTo(alias);
    }

    @Test
    void writesTheRecoveryBetweenTheDeadLetterEventAndTheException() {
        Alias alias = new Alias(
                7,
                true,
                2,
                "q",
                new DeadLetterEvent(DeathReason.REDELIVERY, "q", 1, 5, 300, false),
                new DeliveryFailure("E", "m"));

        byte[] head = EntryCodec.encode(new EntryHead(8, 1, 0, 0, List.of(moved(8, true, alias)), List.of()));

        assertThat(HexFormat.of().formatHex(head)).contains("0713020171" + "0001710105" + "ac02" + "0145016d");
        assertThat(EntryCodec.decode(head).messages().get(0).alias()).isEqualTo(alias);
    }

    @Test
    void marksADeadLetterOfATopicEndpointInTheAliasKind() {
        Alias alias = new Alias(7, true, 2, "q", new DeadLetterEvent(DeathReason.REDELIVERY, "q", 1, 5, 0, true));

        byte[] head = EntryCodec.encode(new EntryHead(8, 1, 0, 0, List.of(moved(8, true, alias)), List.of()));

        assertThat(HexFormat.of().formatHex(head)).contains("0721020171" + "0001710105");
        assertThat(EntryCodec.decode(head).messages().get(0).alias()).isEqualTo(alias);
    }

    private static EntryHead head() {
        long time = 1_700_000_000_000L;
        MessageSlot deadLettered = moved(
                2_000_001,
                true,
                new Alias(1_000_001, true, 300, "orders-ü", deadLetterEvent(DeathReason.REDELIVERY, "orders-ü", 5)));
        MessageSlot expired =
                moved(2_000_002, false, new Alias(7, true, 2, "q", deadLetterEvent(DeathReason.TTL, "#topic", 0)));
        MessageSlot retried = moved(
                2_000_003,
                true,
                new Alias(1_000_002, false, 1, "q1", deadLetterEvent(DeathReason.OVERFLOW, "first", 256)));
        return new EntryHead(
                2_000_003,
                time + 5,
                0,
                0,
                List.of(deadLettered, expired, retried),
                List.of(
                        new Removed(300, 1, Removal.REDELIVERY_LIMIT, new long[] {1_000_001}, 1_234),
                        new Removed(2, 1, Removal.OVERFLOW, new long[] {7}, 1),
                        new Removed(9, 1, Removal.RETRIED, new long[] {1_500_000, 1_500_001}, 2),
                        new AttemptsCounted(1, 1, 12, 3, time + 64_000),
                        new AttemptsCounted(1, 2, 13, 255),
                        new Presented(1, 1, 14, 1),
                        new Presented(300, 1, 1_999_999, 0),
                        new Horizon(300, 9, 2_001_003),
                        new Horizon(1, 0, 1),
                        new Delayed(1, 1, 15, time + 3_600_000),
                        new Delayed(1, 1, 16, 0),
                        new Quiesced()));
    }

    private static MessageSlot moved(long msgId, boolean dmqEligible, Alias alias) {
        long time = 1_700_000_000_000L;
        return new MessageSlot(
                msgId,
                "quakes/ci/earthquake/strong",
                1_234,
                9,
                true,
                false,
                time - 86_400_000,
                time + 60_000,
                SubjectPosition.NONE,
                List.of(new Placement(9, Lanes.backlog(9, 0), 0)),
                BodyLocation.NOT_STORED,
                dmqEligible,
                alias.dead() ? 0 : time + 1_000,
                false,
                alias);
    }

    private static DeadLetterEvent deadLetterEvent(DeathReason reason, String source, int deliveries) {
        return new DeadLetterEvent(reason, source, 1_700_000_000_000L, deliveries);
    }

    private static byte[] golden() throws IOException {
        try (InputStream hex = StoredMovesFormat1Test.class.getResourceAsStream("entry-head-moves-format-1.hex")) {
            String text = new String(Objects.requireNonNull(hex).readAllBytes(), StandardCharsets.US_ASCII);
            return HexFormat.of().parseHex(text.replaceAll("\\s", ""));
        }
    }
}
