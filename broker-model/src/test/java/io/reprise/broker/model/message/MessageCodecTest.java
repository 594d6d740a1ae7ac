package io.reprise.broker.model.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class MessageCodecTest {
    @Provide
    Arbitrary<Message> messages() {
        return Messages.messages();
    }

    @Property(tries = 400)
    void messageRoundTrips(@ForAll("messages") Message message) {
        Message decoded = MessageCodec.decode(MessageCodec.encode(message));

        assertThat(decoded).usingRecursiveComparison().isEqualTo(message);
        assertThat(decoded.properties().keySet())
                .containsExactlyElementsOf(message.properties().keySet());
    }

    @Property(tries = 60)
    void rejectsEveryTruncationOfAMessage(@ForAll("messages") Message message) {
        byte[] whole = MessageCodec.encode(message);

        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> MessageCodec.decode(part)).isInstanceOf(MalformedWireException.class);
        }
    }

    @Property(tries = 100)
    void rejectsTrailingBytes(@ForAll("messages") Message message) {
        byte[] whole = MessageCodec.encode(message);

        assertThatThrownBy(() -> MessageCodec.decode(Arrays.copyOf(whole, whole.length + 1)))
                .isInstanceOf(MalformedWireException.class);
    }

    /**
     * The checksum is stored beside the encoded message, not in it. A flipped bit may therefore decode as a different
     * message, but must not cause any other exception.
     */
    @Property(tries = 60)
    void flippedBitDecodesOrIsRejectedAsMalformed(@ForAll("messages") Message message) {
        byte[] bytes = MessageCodec.encode(message);

        for (int bit = 0; bit < bytes.length * 8; bit++) {
            bytes[bit / 8] ^= (byte) (1 << bit % 8);
            try {
                MessageCodec.decode(bytes);
            } catch (MalformedWireException expected) {
                assertThat(expected.getMessage()).isNotEmpty();
            }
            bytes[bit / 8] ^= (byte) (1 << bit % 8);
        }
    }

    @Property
    void randomBytesDecodeOrAreRejectedAsMalformed(@ForAll byte[] bytes) {
        byte[] versioned = bytes.clone();
        if (versioned.length > 0) {
            versioned[0] = 1;
        }
        try {
            MessageCodec.decode(versioned);
        } catch (MalformedWireException expected) {
            assertThat(expected.getMessage()).isNotEmpty();
        }
    }

    @Property
    void rejectsUnknownFormatVersion(@ForAll @IntRange(max = 255) int version) {
        byte[] bytes = MessageCodec.encode(Message.to(TopicName.of("a")).build());
        if (version == bytes[0]) {
            return;
        }
        bytes[0] = (byte) version;

        assertThatThrownBy(() -> MessageCodec.decode(bytes))
                .isInstanceOf(MalformedWireException.class)
                .hasMessageContaining("format " + version);
    }

    @Test
    void noLocalClientIdAndProtocolEnvelopeCountForQuotas() {
        Message message = Message.to(TopicName.of("a"))
                .text("bc")
                .origin("def")
                .envelope(new Envelope(Envelope.Protocol.MQTT, new byte[4]))
                .build();

        assertThat(message.withDeliveryMode(DeliveryMode.DIRECT).sizeBytes()).isEqualTo(10);
    }

    @Test
    void rejectsUnknownFlagFromANewerBroker() {
        byte[] bytes = new WireWriter(8).writeByte(1).writeVarInt(1 << 20).toByteArray();

        assertThatThrownBy(() -> MessageCodec.decode(bytes))
                .isInstanceOf(MalformedWireException.class)
                .hasMessageContaining("flags");
    }

    @Test
    void storesAnUnpairedSurrogateInThreeBytes() {
        Message sent = Message.to(TopicName.of("a"))
                .property("half", "x\uD800y")
                .text("\uDC00😀\uD83D")
                .build();

        Message stored = MessageCodec.decode(MessageCodec.encode(sent));

        assertThat(stored.properties()).isEqualTo(sent.properties());
        assertThat(stored.body()).asHexString().isEqualTo("EDB080F09F9880EDA0BD");
    }

    /** Existing databases contain these bytes, so every future version must be able to read them. */
    @Test
    void readsAndWritesFormat1GoldenBytes() throws IOException {
        Message message = goldenMessage();

        assertThat(MessageCodec.decode(golden())).usingRecursiveComparison().isEqualTo(message);
        assertThat(MessageCodec.encode(message)).isEqualTo(golden());
    }

    private static Message goldenMessage() {
        return Message.to(TopicName.of("quakes/ci/earthquake/strong"))
                .deliveryMode(DeliveryMode.PERSISTENT)
                .priority(7)
                .ttlMillis(60_000)
                .dmqEligible(true)
                .retained(true)
                .messageId("ID:1")
                .senderTimestampMillis(1_700_000_000_123L)
                .correlationId("c-1")
                .replyTo(TopicName.queueTopic("answers"))
                .type("quake")
                .contentType("application/json")
                .closure("5000")
                .publisher(new PublisherStamp("sensor-ü", Long.MAX_VALUE))
                .property("flag", true)
                .property("byte", (byte) -1)
                .property("short", (short) -300)
                .property("int", -70_000)
                .property("long", Long.MIN_VALUE)
                .property("float", 1.5f)
                .property("double", -2.25)
                .property("text", "€\uD83D\uDE00")
                .text("{\"mag\": 5.1}")
                .build();
    }

    private static byte[] golden() throws IOException {
        try (InputStream hex = MessageCodecTest.class.getResourceAsStream("message-format-1.hex")) {
            String text = new String(Objects.requireNonNull(hex).readAllBytes(), StandardCharsets.US_ASCII);
            return HexFormat.of().parseHex(text.replaceAll("\\s", ""));
        }
    }
}
