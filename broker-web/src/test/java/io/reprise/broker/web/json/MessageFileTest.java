package io.reprise.broker.web.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.json.MessageLine;
import io.reprise.broker.model.json.MessageLineReader;
import io.reprise.broker.model.json.MessageLineWriter;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.message.TypedValues;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.topic.TopicName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the model's message files here, where a JSON provider is available. */
class MessageFileTest {
    private static final List<Object> VALUES = List.of(
            true,
            Byte.MIN_VALUE,
            Short.MAX_VALUE,
            Integer.MIN_VALUE,
            5L,
            Long.MAX_VALUE,
            0.1f,
            Float.MIN_VALUE,
            Float.NEGATIVE_INFINITY,
            1.0,
            -0.0,
            Double.NaN,
            Double.MAX_VALUE,
            'ß',
            '\uD83D',
            "",
            "007",
            "\uDE00\\\uD83D",
            " a\r\n\0\u2028\uFEFF\"😀 ",
            new byte[] {0, -1});

    @ParameterizedTest
    @CsvSource({"UTF-8,'',LF", "UTF-8,\uFEFF,CRLF", "UTF-8,'',CR", "UTF-16LE,\uFEFF,CRLF", "UTF-16BE,\uFEFF,LF"})
    void everyTypeOfBodyAndPropertyReadsBackExactly(String charset, String mark, String lineEnd) throws IOException {
        List<Message> messages = samples();
        String end = lineEnd.replace("CR", "\r").replace("LF", "\n");
        String saved = mark + write(messages).replace("\n", end + " " + end).strip();

        List<Message> read = read(saved.getBytes(Charset.forName(charset)));

        assertThat(read.stream().map(MessageCodec::encode).toArray())
                .isEqualTo(messages.stream().map(MessageCodec::encode).toArray());
    }

    @Test
    void plainNumbersGetTheSmallestOfIntLongAndDouble() {
        Message message = read("{'destination':'/queue/q','priority':null,'properties':"
                        + "{'i':5,'l':3000000000,'d':1.0,'s':{'short':7}},'body':'hi'}")
                .get(0);

        assertThat(message.topic().queueName()).isEqualTo("q");
        assertThat(message.properties()).isEqualTo(Map.of("i", 5, "l", 3_000_000_000L, "d", 1.0, "s", (short) 7));
        assertThat(message.bodyKind()).isEqualTo(BodyKind.TEXT);
    }

    @Test
    void exportLeavesOutThePublisherSequence() throws IOException {
        assertThat(write(List.of(message().publisher(new PublisherStamp("p", 1)).build())))
                .doesNotContain("publisher");
    }

    @Test
    void editedMessageMustLoseItsEnvelope() throws IOException {
        String line = write(List.of(message()
                .text("secret")
                .property("name", "Ada")
                .envelope(new Envelope(Envelope.Protocol.AMQP, new byte[] {1}))
                .build()));

        assertThatThrownBy(() -> read(line.replace("secret", "x"))).hasMessageContaining("Remove this field");
        assertThatThrownBy(() -> read(line.replace("Ada", "Bob"))).hasMessageContaining("Remove this field");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'body':'x'} | destination: missing",
                "{'destination':'orders'} | /TOPIC/ and a topic",
                "{@,'priorty':1} | priorty: unknown",
                "{@,'priority':10} | from 0 to 9",
                "{@,'body':{'a':1}} | an object for map",
                "{@,'bodyKind':'bytes','body':'x'} | base64",
                "{@,'encoding':'base64','body':'%'} | Base64",
                "{@,'properties':{'a':null}} | properties.a: null",
                "{@,'properties':{'a':{'byte':'300'}}} | the type byte",
                "{@,'properties':{'a':{'float':'1e99'}}} | the type float",
                "{@,'properties':{'a':99999999999999999999}} | the type long",
                "{@,'publisherId':'p'} | publisherSequence: missing",
                "{@,'body':'a','body':'b'} | body",
                "{@,'body':'ä'} | not UTF-8",
                "{@,'publisherId':'\\ud83d','publisherSequence':1} | unpaired surrogate",
                "{@ | per line",
                "[{@}] | does not begin with {",
                "{'bodyPart':'AA=='} | without its message"
            })
    void errorNamesTheLineAndTheCause(String line, String cause) {
        String file = ("{@}\r\n\r\n" + line).replace("@", "'destination':'/TOPIC/t'");

        assertThatThrownBy(() -> read(file.replace('\'', '"').getBytes(ISO_8859_1)))
                .isInstanceOf(BrokerException.class)
                .hasMessageStartingWith("m.jsonl, line 3: ")
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource({"1, the last 2 bytes", "2, the last 1 bytes"})
    void bodyWithMissingPartsIsRejected(int lines, String cause) {
        List<String> file =
                List.of("{'destination':'/TOPIC/t','bodyKind':'bytes','bodyLength':2}", "{'bodyPart':'AA=='}");

        assertThatThrownBy(() -> read(String.join("\n", file.subList(0, lines))))
                .hasMessageContaining(cause);
    }

    private static List<Message> samples() {
        Map<String, Object> properties = new LinkedHashMap<>();
        VALUES.forEach(value -> properties.put("p" + (VALUES.size() - properties.size()), value));
        Map<String, @Nullable Object> entries = new LinkedHashMap<>(properties);
        entries.put("nothing", null);
        WireWriter map = new WireWriter(0);
        TypedValues.writeMap(map, entries);
        WireWriter stream = new WireWriter(0);
        TypedValues.writeList(stream, new ArrayList<>(entries.values()));
        byte[] large = new byte[1_600_000];
        new Random(1).nextBytes(large);
        Envelope envelope = new Envelope(Envelope.Protocol.MQTT, new byte[] {1});
        List<Message> messages = new ArrayList<>(List.of(
                message().build(),
                message().text("\uFEFF a\r\nb 東京\n").properties(properties).build(),
                message().body(BodyKind.MAP, map.toByteArray()).build(),
                message().body(BodyKind.STREAM, stream.toByteArray()).build(),
                message().bytes(large).envelope(envelope).build(),
                Message.to(TopicName.queueTopic("für/eu"))
                        .deliveryMode(DeliveryMode.NON_PERSISTENT)
                        .priority(0)
                        .ttlMillis(1)
                        .deliveryTimeMillis(2)
                        .senderTimestampMillis(3)
                        .dmqEligible(false)
                        .retained(true)
                        .messageId("ID:1")
                        .correlationId("")
                        .replyTo(TopicName.ofTemporary("r"))
                        .type("t")
                        .contentType("c/t")
                        .closure("c")
                        .qos(1)
                        .envelope(envelope)
                        .build()));
        for (BodyKind kind : BodyKind.values()) {
            messages.add(message().body(kind, new byte[0]).build());
            messages.add(message().body(kind, new byte[] {-1, 0}).build());
        }
        return messages;
    }

    private static MessageBuilder message() {
        return Message.to(TopicName.of("a/b"));
    }

    private static String write(List<Message> messages) throws IOException {
        var out = new ByteArrayOutputStream();
        for (Message message : messages) {
            new MessageLineWriter(out).write(message, "rmid1:1", 1);
        }
        return out.toString(UTF_8);
    }

    private static List<Message> read(String file) {
        return read(file.replace('\'', '"').getBytes(UTF_8));
    }

    private static List<Message> read(byte[] file) {
        List<Message> messages = new ArrayList<>();
        try (var lines = new MessageLineReader(new ByteArrayInputStream(file), "m.jsonl")) {
            for (MessageLine line = lines.next(); line != null; line = lines.next()) {
                messages.add(line.whole());
            }
        }
        return messages;
    }
}
