package io.reprise.broker.ra.amqp;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.amqp.message.AmqpDecoder;
import jakarta.jms.BytesMessage;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.Date;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.apache.qpid.protonj2.types.messaging.MessageAnnotations;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the conversion of messages between AMQP and the broker's format. */
final class MessageMappingTest extends AmqpFixture {
    private static final HexFormat HEX = HexFormat.of();

    /** A ulong message id, and the application properties t (a timestamp) and u (a uint). */
    private static final String FIELDS = "005373c003015307" + "005374c11204a10174830000000000000005a101755209";

    private static io.reprise.broker.model.message.Message decode(byte[] encoded) {
        return AmqpDecoder.decode(encoded, TopicName.of("t"), "origin", 0);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    void everyJmsBodyAndHeaderArrives(boolean remoteSender, boolean remoteReceiver) throws JMSException {
        JMSContext from = remoteSender ? context() : local();
        JMSContext to = remoteReceiver ? context() : local();
        Map<String, Object> properties = Map.of(
                "z",
                true,
                "b",
                (byte) 1,
                "s",
                (short) 2,
                "i",
                3,
                "l",
                4L,
                "f",
                5f,
                "d",
                6d,
                "t",
                "é😀",
                "JMSXGroupID",
                "g",
                "JMSXGroupSeq",
                7);
        JMSProducer producer = from.createProducer()
                .setPriority(8)
                .setJMSType("order")
                .setJMSReplyTo(from.createTopic("replies"))
                .setJMSCorrelationIDAsBytes(new byte[] {1, -2});
        properties.forEach(producer::setProperty);
        StreamMessage stream = from.createStreamMessage();
        stream.writeChar('c');
        stream.writeBytes(new byte[] {9});
        Destination queue = from.createQueue("orders");

        producer.send(queue, stream)
                .send(queue, "é😀")
                .send(queue, "")
                .send(queue, new byte[] {0, -1})
                .send(queue, properties)
                .send(queue, Duration.ofDays(1));
        List<Message> empty = List.of(
                from.createMessage(),
                from.createTextMessage(),
                from.createBytesMessage(),
                from.createMapMessage(),
                from.createObjectMessage());
        empty.forEach(message -> producer.send(queue, message));

        JMSConsumer consumer = to.createConsumer(to.createQueue("orders"));
        StreamMessage first = (StreamMessage) consumer.receive(WAIT_MILLIS);
        assertThat(List.of(
                        first.readObject(),
                        first.readObject(),
                        first.getJMSPriority(),
                        first.getJMSType(),
                        first.getJMSCorrelationIDAsBytes(),
                        first.getJMSMessageID(),
                        first.getJMSTimestamp(),
                        first.getJMSReplyTo(),
                        first.getJMSDestination()))
                .containsExactly(
                        'c',
                        new byte[] {9},
                        8,
                        "order",
                        new byte[] {1, -2},
                        stream.getJMSMessageID(),
                        stream.getJMSTimestamp(),
                        to.createTopic("replies"),
                        to.createQueue("orders"));
        for (String name : properties.keySet()) {
            assertThat(first.getObjectProperty(name)).isEqualTo(properties.get(name));
        }
        for (Object body : List.of("é😀", "", new byte[] {0, -1}, properties, Duration.ofDays(1))) {
            assertThat(consumer.receive(WAIT_MILLIS).getBody(Object.class)).isEqualTo(body);
        }
        for (Class<?> type :
                List.of(Message.class, TextMessage.class, BytesMessage.class, MapMessage.class, ObjectMessage.class)) {
            Message message = consumer.receive(WAIT_MILLIS);
            assertThat(message).isInstanceOf(type);
            assertThat(message.getBody(Object.class)).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "no body, NONE, ''",
        "null, NONE, 00537740",
        "wide string, TEXT, 005377b1000000026869",
        "symbolic descriptor, BYTES, 00a310616d71703a646174613a62696e617279a00101",
        "two data sections and a footer, BYTES, 005375a0020102005375a00103005378c10502a3017841",
        "map with unsigned and empty values, MAP, 005377c11106a101615205a10162a100a10163a001ff",
        "empty list, STREAM, 00537745",
        "sequence, STREAM, 005376c00502a1016140",
        "two sequences, BYTES, 0053764500537645",
        "nested list, BYTES, 005377c0020145",
        "array, BYTES, 005377e00402540102",
        "described value, BYTES, 00537700a301785401"
    })
    void theBareMessageIsUnchanged(String name, BodyKind kind, String body) throws IOException {
        String annotation = "a30178830000000000000001";
        byte[] sent = HEX.parseHex("005372c10d02" + annotation + FIELDS + body);
        assertThat(peer().producer("orders").publish(sent)).isInstanceOf(Accepted.class);

        RawPeer consumer = peer().consumer("queue://orders", 1);
        consumer.expect(Transfer.class);

        assertThat(HEX.formatHex(consumer.payload()))
                .as(name)
                .contains(annotation)
                .endsWith(FIELDS + body);
        assertThat(decode(sent).bodyKind()).isEqualTo(kind);
        assertThat(decode(sent).properties()).isEqualTo(Map.of("t", 5L, "u", 9L));
        assertThat(decode(sent).messageId()).isEqualTo("ID:AMQP_ULONG:7");
    }

    @Test
    void theBodyIsNotDuplicatedInTheStoredMessage() {
        String text = "x".repeat(10_000);
        for (Object body : List.of(text, Map.of("a", 1, "b", text), List.of(1, text), List.of(List.of(text)))) {
            assertThat(decode(RawPeer.encode(new AmqpValue<>(body))).sizeBytes())
                    .isBetween(10_000, 10_150);
        }
    }

    @Test
    void brokerAnnotationsCannotBeForged() throws IOException {
        peer().producer("orders")
                .publish(RawPeer.encode(
                        new MessageAnnotations(Map.of(Symbol.valueOf("x-opt-reprise-death-reason"), "forged")),
                        new AmqpValue<>("a")));

        RawPeer consumer = peer().consumer("orders", 1);
        consumer.expect(Transfer.class);

        assertThat(new String(consumer.payload(), UTF_8))
                .contains("x-opt-reprise-replication-group-msg-id")
                .doesNotContain("forged");
    }

    @Test
    void aMalformedMessageIsRejectedAndTheLinkStays() throws IOException {
        RawPeer producer = peer().producer("orders");
        List<String> malformed = List.of(
                "ff",
                "a10161",
                "005377a105",
                "005377a101ff",
                "005375b07fffffff",
                "005375b0fffffff8",
                "0053774000537740",
                "0053774000537045",
                "005374d1000000047ffffffe",
                "005377" + "00a30178".repeat(10_000) + "40",
                "00".repeat(50_000),
                "005372c10e02a30178f0000000057fffffff40");

        for (String hex : malformed) {
            assertThat(producer.publish(HEX.parseHex(hex)))
                    .as("case %d", malformed.indexOf(hex))
                    .isInstanceOfSatisfying(
                            Rejected.class,
                            rejected -> assertThat(rejected.getError().getCondition())
                                    .isEqualTo(AmqpError.DECODE_ERROR));
        }

        assertThat(producer.publish(HEX.parseHex("00537740"))).isInstanceOf(Accepted.class);
    }

    @Test
    void aDamagedMessageIsDecodedOrRefused() {
        Random random = new Random(Seeds.seed());
        byte[] valid = HEX.parseHex(
                "005370c0060341500452ff005372c10502a3017841" + FIELDS + "005377c11106a101615205a10162a100a10163a001ff");
        int refused = 0;
        for (int i = 0; i < 5000; i++) {
            byte[] damaged = valid.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                decode(damaged);
            } catch (BrokerException expected) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 4999);
    }

    @Test
    void refusesMessagesThatWouldExpandInMemory() {
        byte[] manySections = HEX.parseHex("005375a000".repeat(10_001));
        byte[] hugeProperties = RawPeer.encode(new ApplicationProperties(Map.of("a", "x".repeat(1 << 20))));

        assertThatThrownBy(() -> decode(manySections)).hasMessageContaining("10000 body sections");
        assertThatThrownBy(() -> decode(hugeProperties)).hasMessageContaining("1 MiB");
    }

    @Test
    void onlyAReplayedMessageHasTheReplayAnnotations() {
        ReplayLogs.enable(broker.administration());
        put("logged");
        long published = broker.administration()
                .messages(EndpointKind.QUEUE, "orders")
                .after(0, 1)
                .get(0)
                .spooledTimeMillis();
        broker.replay()
                .start(MANAGEMENT, EndpointKind.QUEUE, "orders", ReplayRequest.from(new ReplayStart.Beginning()));
        put("live");
        JMSConsumer consumer = context().createConsumer(orders);

        assertThat(annotations(consumer.receive(WAIT_MILLIS)))
                .containsEntry("x-opt-reprise-replay", 1)
                .containsEntry("x-opt-reprise-first-publish-time", published);
        assertThat(annotations(consumer.receive(WAIT_MILLIS)))
                .doesNotContainKeys("x-opt-reprise-replay", "x-opt-reprise-first-publish-time");
    }

    private static Map<String, Object> annotations(Message received) {
        Map<String, Object> annotations = new HashMap<>();
        ((JmsMessage) received).getFacade().filterTracingAnnotations(annotations::put);
        return annotations;
    }

    private static io.reprise.broker.model.message.Message decodeData(Properties fields) {
        return decode(RawPeer.encode(fields, new Data("{}".getBytes(UTF_8))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            application/json; version=2                                  | TEXT
            application/soap+xml; charset=utf-8; action="urn:a"          | TEXT
            application/soap+xml;action="urn:a;charset=x";Charset="UTF-8" | TEXT
            text/plain; format=flowed; charset=utf-16                    | BYTES
            application/octet-stream; charset=utf-8                      | BYTES
            """)
    void dataIsTextWhateverOtherParametersItsTypeHas(String contentType, BodyKind kind) {
        assertThat(decodeData(new Properties().setContentType(contentType)).bodyKind())
                .isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"gzip, BYTES", "utf-8, TEXT", "identity, TEXT"})
    void otherProtocolsAreToldTheContentEncoding(String encoding, BodyKind kind) {
        var message =
                decodeData(new Properties().setContentType("application/json").setContentEncoding(encoding));

        assertThat(message.properties()).isEqualTo(Map.of("JMS_AMQP_ContentEncoding", encoding));
        assertThat(message.bodyKind()).isEqualTo(kind);
    }

    @Test
    void aForwardedMessageKeepsItsContentEncoding() throws IOException {
        JMSContext local = local();
        local.createProducer()
                .setProperty("JMS_AMQP_ContentEncoding", "gzip")
                .send(local.createQueue("orders"), new byte[] {1});

        RawPeer consumer = peer().consumer("queue://orders", 1);
        consumer.expect(Transfer.class);

        assertThat(HEX.formatHex(consumer.payload())).contains("a304" + HEX.formatHex("gzip".getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({"cloudEvents_", "cloudEvents:"})
    void theAttributesOfACloudEventHaveOneForm(String prefix) {
        Map<String, Object> sent = Map.of(prefix + "id", "1", prefix + "time", new Date(1_500), prefix + "count", 7L);

        assertThat(decode(RawPeer.encode(new ApplicationProperties(sent))).properties())
                .isEqualTo(Map.of(
                        "cloudEvents_id",
                        "1",
                        "cloudEvents_time",
                        "1970-01-01T00:00:01.500Z",
                        "cloudEvents_count",
                        7L));
    }

    @Test
    void aCloudEventWithTwoValuesOfAnAttributeIsRefused() {
        byte[] sent = RawPeer.encode(new ApplicationProperties(Map.of("cloudEvents_id", "1", "cloudEvents:id", "2")));

        assertThatThrownBy(() -> decode(sent)).hasMessageContaining("cloudEvents_id");
    }

    @ParameterizedTest
    @CsvSource({
        "string, 005377a1026869, 005377a103616263",
        "binary value, 005377a0026869, 005377a003616263",
        "two data sections and a footer, 005375a00168005375a00169005378c10502a3017841, 005375a003616263"
    })
    void aCorrectionKeepsTheTypesOfTheFieldsAndTheBody(String name, String body, String corrected) throws IOException {
        peer().producer("orders").publish(HEX.parseHex(FIELDS + body));
        var redelivery = broker.singletons().redelivery();
        redelivery.messages(MANAGEMENT, EndpointKind.QUEUE, "orders").deadLetter("");
        var dead = redelivery.messages(MANAGEMENT, EndpointKind.QUEUE, DEAD);
        dead.editAndRetry(dead.after(0, 1).get(0).msgId(), "abc");

        RawPeer consumer = peer().consumer("queue://orders", 1);
        consumer.expect(Transfer.class);

        assertThat(HEX.formatHex(consumer.payload()))
                .as(name)
                .contains("a10174830000000000000005a101755209")
                .endsWith(corrected);
        assertThat(decode(consumer.payload()).messageId()).isEqualTo("ID:AMQP_ULONG:7");
    }
}
