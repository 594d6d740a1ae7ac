package io.reprise.broker.web.push;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.push.ProtocolClients.Client;
import io.reprise.broker.web.push.ProtocolClients.Received;
import io.reprise.broker.web.push.Sample.Form;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.json.Json;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Every reader gets the content that any sender has sent, or that an operator has corrected. */
class ContentAcrossProtocolsTest {
    private static final String DEAD = "#DEAD_MSG_QUEUE";
    private static final List<Client> READERS =
            List.of(Client.IN_PROCESS, Client.CORE, Client.AMQP, Client.MQTT, Client.HTTP, Client.WEBHOOK);

    private final Random random = new Random(Seeds.seed());

    @ParameterizedTest
    @EnumSource(names = "WEBHOOK", mode = EnumSource.Mode.EXCLUDE)
    void everyReaderGetsWhatWasSent(Client sender) throws Exception {
        try (ProtocolClients clients = new ProtocolClients(READERS)) {
            List<Sample> samples = draw(sender, sendsBytes(sender) ? Form.BYTES : Form.STREAM);

            clients.send(sender, samples);

            for (Client reader : READERS) {
                assertReceived(reader, clients.receive(reader, samples.size()), samples);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = "WEBHOOK", mode = EnumSource.Mode.EXCLUDE)
    void everyReaderGetsTheCorrection(Client sender) throws Exception {
        try (ProtocolClients clients = new ProtocolClients(READERS)) {
            List<Sample> samples = draw(sender, Form.XML).stream()
                    .filter(sample -> sender == Client.HTTP || isUtf8(sample.bytes()))
                    .toList();
            clients.send(sender, samples);

            for (Client reader : READERS) {
                correctAll(clients, reader, samples);
                List<Sample> corrected = correctAll(clients, reader, samples);

                List<Received> received = clients.receive(reader, samples.size());
                assertReceived(reader, received, corrected);
                assertThat(received)
                        .as(reader.name())
                        .allSatisfy(each -> assertThat(each.properties()).containsKey("RepriseEditedFrom"));
            }
        }
    }

    private List<Sample> correctAll(ProtocolClients clients, Client reader, List<Sample> samples) {
        assertThat(clients.messages(reader.queue()).deadLetter("")).isEqualTo(samples.size());
        EndpointMessages dead = clients.messages(DEAD);
        List<Sample> corrected = new ArrayList<>();
        for (MessageView letter : dead.after(0, samples.size())) {
            Sample correction = samples.get(corrected.size()).corrected(random);
            dead.editAndRetry(letter.msgId(), correction.text());
            corrected.add(correction);
        }
        return corrected;
    }

    private static boolean isUtf8(byte[] bytes) {
        return Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes);
    }

    private static boolean sendsBytes(Client sender) {
        return sender == Client.HTTP || sender == Client.MQTT || sender == Client.AMQP_DATA;
    }

    private List<Sample> draw(Client sender, Form last) {
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < Samples.of(40); i++) {
            samples.add(Sample.draw(random, "id" + i, Form.values()[i % (last.ordinal() + 1)], sendsBytes(sender)));
        }
        return samples;
    }

    private static void assertReceived(Client reader, List<Received> all, List<Sample> samples) throws Exception {
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            Received received = all.get(i);
            String description = "%s in %s for %s".formatted(sample.form(), sample.charset(), reader);
            assertThat(received.id()).as(description).isEqualTo(sample.id());
            assertThat(received.properties()).as(description).containsAllEntriesOf(sample.properties());
            boolean typed = sample.form() == Form.MAP || sample.form() == Form.STREAM;
            if (typed && (reader == Client.HTTP || reader == Client.WEBHOOK)) {
                assertThat(parseJson(received.body())).as(description).isEqualTo(json(sample.body()));
            } else if (!typed || reader != Client.MQTT) { // MQTT has no form for typed values.
                assertThat(read(received, sample.form())).as(description).isEqualTo(sample.body());
            }
        }
    }

    /** Reads a body as an application does: text by its content type, and XML by its declaration. */
    private static Object read(Received received, Form form) throws Exception {
        if (form == Form.XML) {
            byte[] document = received.body() instanceof String text ? text.getBytes(UTF_8) : (byte[]) received.body();
            return DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(new ByteArrayInputStream(document))
                    .getDocumentElement()
                    .getTextContent();
        }
        if (form == Form.TEXT && received.body() instanceof byte[] bytes) {
            String[] parts = String.valueOf(received.contentType()).split("charset=");
            return new String(bytes, parts.length == 1 ? UTF_8 : Charset.forName(parts[1]));
        }
        return received.body();
    }

    private static Object parseJson(Object body) {
        return body instanceof byte[] bytes
                ? Json.createReader(new ByteArrayInputStream(bytes)).readValue()
                : body;
    }

    @SuppressWarnings("unchecked")
    private static JsonValue json(Object body) {
        return body instanceof List<?> items
                ? Json.createArrayBuilder(items).build()
                : Json.createObjectBuilder((Map<String, Object>) body).build();
    }

    @ParameterizedTest
    @EnumSource(names = {"AMQP", "CORE", "MQTT"})
    void aMessageThatCannotBeEncodedFailsAlone(Client reader) throws Exception {
        try (ProtocolClients clients = new ProtocolClients(List.of(reader))) {
            publish(clients, unencodable());
            publish(clients, message().correlationId("next").text("next"));

            assertThat(clients.receive(reader, 1).get(0).id()).isEqualTo("next");

            soon().until(() -> clients.messages(DEAD).count() == 1);
            assertThat(clients.messages(DEAD)
                            .after(0, 1)
                            .get(0)
                            .lastFailure()
                            .orElseThrow()
                            .message())
                    .containsIgnoringCase("cannot be encoded for " + (reader == Client.CORE ? "the core" : reader));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"AMQP", "CORE"})
    void aMessageThatCannotBeEncodedStaysIfItCannotBeDeadLettered(Client reader) throws Exception {
        try (ProtocolClients clients = new ProtocolClients(List.of(reader));
                JMSContext context = clients.jms(reader)) {
            publish(clients, unencodable().dmqEligible(false));
            publish(clients, message().correlationId("next").text("next"));

            Enumeration<?> browsed =
                    context.createBrowser(context.createQueue(reader.queue())).getEnumeration();
            assertThat(Collections.list(browsed)).hasSize(1);
            assertThat(clients.receive(reader, 1).get(0).id()).isEqualTo("next");

            soon().until(() -> clients.messages(reader.queue()).count() == 1);
            assertThat(clients.messages(reader.queue()).after(0, 1).get(0).lastFailure())
                    .isPresent();
        }
    }

    private static MessageBuilder unencodable() {
        byte[] cutOff = {0, 9};
        return message().body(BodyKind.MAP, new byte[] {9}).envelope(new Envelope(Envelope.Protocol.MQTT, cutOff));
    }

    @Test
    void aMessageWithoutATimestampIsSelectedByItsTimeOfArrival() throws Exception {
        try (ProtocolClients clients = new ProtocolClients(List.of(Client.IN_PROCESS));
                MqttPeer device = clients.mqtt("device");
                JMSContext amqp = clients.jms(Client.AMQP);
                JMSContext local = clients.jms(Client.IN_PROCESS)) {
            device.publish(ProtocolClients.TOPIC, 1, "mqtt");
            amqp.createProducer().setDisableMessageTimestamp(true).send(amqp.createTopic(ProtocolClients.TOPIC), "a");
            publish(clients, message().text("stored by an earlier release"));
            EndpointMessages queue = clients.messages(Client.IN_PROCESS.queue());
            long hourAgo = queue.after(0, 1).get(0).spooledTimeMillis()
                    - Duration.ofHours(1).toMillis();

            assertThat(queue.delete("JMSTimestamp < " + hourAgo)).isZero();

            String recent = "JMSTimestamp > " + hourAgo;
            Queue destination = local.createQueue(Client.IN_PROCESS.queue());
            Enumeration<?> browsed = local.createBrowser(destination, recent).getEnumeration();
            assertThat(Collections.list(browsed)).hasSize(3);
            try (JMSConsumer consumer = local.createConsumer(destination, recent)) {
                assertThat(consumer.receive(SOON_MILLIS).getJMSTimestamp()).isGreaterThan(hourAgo);
            }
            assertThat(queue.delete(recent)).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"AMQP", "CORE"})
    void aRemoteSelectorWorksUpToTheLimitAndIsThenRefusedByName(Client reader) throws Exception {
        try (ProtocolClients clients = new ProtocolClients(List.of(reader));
                JMSContext context = clients.jms(reader)) {
            Queue queue = context.createQueue(reader.queue());
            String longest = "p <> '" + "€".repeat(SelectorParser.MAX_LENGTH - 7) + "'";
            publish(clients, message().property("p", "x").text("selected"));

            assertThatThrownBy(() -> context.createConsumer(queue, "p = '" + "x".repeat(300_000) + "'"))
                    .hasMessageContaining("allowed " + SelectorParser.MAX_LENGTH);

            assertThat(context.createConsumer(queue, longest).receiveBody(String.class, SOON_MILLIS))
                    .isEqualTo("selected");
        }
    }

    private static MessageBuilder message() {
        return Message.to(TopicName.of(ProtocolClients.TOPIC));
    }

    private static void publish(ProtocolClients clients, MessageBuilder message) {
        clients.broker.vpn().commit(WorkUnit.publishing(message.build())).orThrow();
    }

    @ParameterizedTest
    @CsvSource({"gzip, gzip", "utf-8,", "identity,"})
    void aWebhookIsToldOfACompressedBody(String encoding, String header) throws Exception {
        try (ProtocolClients clients = new ProtocolClients(List.of(Client.WEBHOOK))) {
            publish(
                    clients,
                    message().property("JMS_AMQP_ContentEncoding", encoding).bytes(new byte[] {1}));

            assertThat(clients.receive(Client.WEBHOOK, 1).get(0).properties().get("Content-Encoding"))
                    .isEqualTo(header);
        }
    }
}
