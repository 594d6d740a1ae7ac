package io.reprise.broker.web.push;

import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.testing.Waits;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.WebDeployment;
import io.reprise.broker.web.push.Sample.Form;
import jakarta.jms.BytesMessage;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.servlet.ServletException;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.provider.amqp.message.AmqpJmsMessageFacade;
import org.apache.qpid.proton.amqp.Symbol;
import org.jspecify.annotations.Nullable;

/** A broker with a client of each protocol. Senders publish to one topic, to which a queue of each reader subscribes. */
final class ProtocolClients implements AutoCloseable {
    static final String TOPIC = "t";

    /** By default, Qpid JMS leaves a frame of 128 KiB or more, such as a long selector's, unsent until its next heartbeat. */
    private static final String FLUSH_LONG_FRAMES = "amqp.maxWriteBytesBeforeFlush=2000000";

    final InMemoryBroker broker = InMemoryBroker.start();
    private final WireServer listeners =
            WireProtocols.start(broker.broker(), WireSettings.read(Map.of()), WireHost.plain(Thread::new));
    private final WebDeployment web = WebDeployment.serving(broker.broker(), InstantSource.system());
    private final HttpCalls http = new HttpCalls(web.root().resolve("rest/v1/default/"), "client");

    enum Client {
        IN_PROCESS,
        CORE,
        AMQP,
        /** Sends text as data sections. */
        AMQP_DATA,
        MQTT,
        HTTP,
        WEBHOOK;

        String queue() {
            return this == MQTT ? EndpointName.ofMqttSession("reader").text() : name();
        }
    }

    /** @param body a string, bytes, a map, a list or JSON */
    record Received(
            @Nullable String id, Object body, @Nullable String contentType, Map<String, String> properties) {}

    /** The queues have the retry settings of a production VPN, which hold messages back behind a failed one. */
    ProtocolClients(List<Client> readers) throws Exception {
        for (Protocol protocol : List.of(Protocol.CORE, Protocol.AMQP, Protocol.MQTT)) {
            listeners.listen(new ListenerView(protocol, false, "127.0.0.1", 0));
        }
        broker.broker()
                .shared(Credentials.class, Credentials::new)
                .setCheck((user, password) -> Optional.of(ClientIdentity.inServer(user)));
        for (Client reader : readers) {
            if (reader == Client.MQTT) {
                try (MqttPeer peer = mqtt("reader")) {
                    peer.subscribe(TOPIC, 1);
                    peer.disconnect();
                }
            } else {
                broker.administration()
                        .createEndpoint(
                                EndpointKind.QUEUE,
                                reader.queue(),
                                RetryDefaults.PRODUCTION
                                        .initialSettings(EndpointKind.QUEUE, reader.queue())
                                        .with(Map.of("permission", "consume")),
                                List.of(TopicFilter.of(TOPIC)));
            }
        }
    }

    EndpointMessages messages(String queue) {
        return broker.singletons().redelivery().messages(broker.caller(), EndpointKind.QUEUE, queue);
    }

    JMSContext jms(Client client) {
        ConnectionFactory factory = switch (client) {
            case AMQP, AMQP_DATA ->
                new JmsConnectionFactory("amqp://127.0.0.1:" + listeners.port(Protocol.AMQP)
                        + "?transport.useEpoll=false&" + FLUSH_LONG_FRAMES);
            case CORE ->
                new ActiveMQConnectionFactory(
                        "tcp://127.0.0.1:" + listeners.port(Protocol.CORE) + "?useEpoll=false&useKQueue=false");
            default ->
                new RepriseConnectionFactory(
                        broker::broker, "default", ConnectionSettings.DEFAULTS, task -> new Thread(task).start());
        };
        return factory.createContext("client", "secret");
    }

    MqttPeer mqtt(String clientId) throws IOException {
        MqttPeer peer = new MqttPeer(listeners.port(Protocol.MQTT), 5);
        peer.connect(clientId, "client", "secret", 0, MqttPeer.PERSISTENT, "");
        return peer;
    }

    void send(Client sender, List<Sample> samples) throws Exception {
        switch (sender) {
            case MQTT -> sendMqtt(samples);
            case HTTP -> samples.forEach(this::sendHttp);
            default -> sendJms(sender, samples);
        }
    }

    private void sendJms(Client sender, List<Sample> samples) throws JMSException {
        try (JMSContext context = jms(sender)) {
            for (Sample sample : samples) {
                Message message = message(context, sample, sender == Client.AMQP_DATA);
                message.setJMSCorrelationID(sample.id());
                for (Map.Entry<String, String> property : sample.properties().entrySet()) {
                    message.setStringProperty(property.getKey(), property.getValue());
                }
                context.createProducer().send(context.createTopic(TOPIC), message);
            }
        }
    }

    private static Message message(JMSContext context, Sample sample, boolean asData) throws JMSException {
        if (sample.body() instanceof Map<?, ?> entries) {
            MapMessage map = context.createMapMessage();
            for (Map.Entry<?, ?> entry : entries.entrySet()) {
                map.setObject((String) entry.getKey(), entry.getValue());
            }
            return map;
        }
        if (sample.body() instanceof List<?> items) {
            StreamMessage stream = context.createStreamMessage();
            for (Object item : items) {
                stream.writeObject(item);
            }
            return stream;
        }
        if (sample.form() != Form.BYTES && !asData) {
            return context.createTextMessage(sample.text());
        }
        BytesMessage bytes = context.createBytesMessage();
        bytes.writeBytes(sample.bytes());
        if (asData) {
            facade(bytes).setContentType(Symbol.valueOf(sample.contentType()));
        }
        return bytes;
    }

    private static AmqpJmsMessageFacade facade(Message message) {
        return (AmqpJmsMessageFacade) ((JmsMessage) message).getFacade();
    }

    /** A repeated user property makes the broker keep the pairs as they were sent. */
    private void sendMqtt(List<Sample> samples) throws IOException {
        try (MqttPeer peer = mqtt("sender")) {
            for (Sample sample : samples) {
                StringBuilder properties = new StringBuilder(
                        "09" + MqttPeer.text(sample.id()) + "03" + MqttPeer.text(sample.contentType()));
                sample.properties()
                        .forEach((name, value) -> properties.append(
                                ("26" + MqttPeer.text(name) + MqttPeer.text(value)).repeat(name.equals("p2") ? 2 : 1)));
                peer.send(
                        0x32,
                        MqttPeer.text(TOPIC) + "0001" + peer.properties(properties.toString())
                                + HexFormat.of().formatHex(sample.bytes()));
                assertThat(peer.read()).hasToString("PUBACK");
            }
        }
    }

    private void sendHttp(Sample sample) {
        TestResponse answer = http.call(
                "POST",
                "TOPIC/" + TOPIC,
                BodyPublishers.ofByteArray(sample.bytes()),
                "Content-Type",
                sample.contentType(),
                "Solace-Correlation-ID",
                sample.id(),
                "Reprise-Properties",
                Json.createObjectBuilder(sample.properties()).build().toString());
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }

    List<Received> receive(Client reader, int count) throws Exception {
        return switch (reader) {
            case MQTT -> receiveMqtt(count);
            case HTTP -> receiveHttp(count);
            case WEBHOOK -> receiveRequests(count);
            default -> receiveJms(reader, count);
        };
    }

    private List<Received> receiveJms(Client reader, int count) throws JMSException {
        List<Received> all = new ArrayList<>();
        try (JMSContext context = jms(reader);
                JMSConsumer consumer = context.createConsumer(context.createQueue(reader.queue()))) {
            while (all.size() < count) {
                Message message = consumer.receive(SOON_MILLIS);
                assertThat(message).as("message %d for %s", all.size(), reader).isNotNull();
                Map<String, String> properties = new HashMap<>();
                for (var names = message.getPropertyNames(); names.hasMoreElements(); ) {
                    String name = (String) names.nextElement();
                    properties.put(name, message.getStringProperty(name));
                }
                String type = reader == Client.AMQP
                        ? String.valueOf(facade(message).getContentType())
                        : properties.get("JMS_Reprise_ContentType");
                all.add(new Received(message.getJMSCorrelationID(), body(message), type, properties));
            }
        }
        return all;
    }

    private static Object body(Message message) throws JMSException {
        if (message instanceof StreamMessage stream) {
            List<Object> items = new ArrayList<>();
            try {
                while (true) {
                    items.add(stream.readObject());
                }
            } catch (MessageEOFException end) {
                return items;
            }
        }
        if (message instanceof BytesMessage bytes) {
            return bytes.getBodyLength() == 0 ? new byte[0] : bytes.getBody(byte[].class);
        }
        return message instanceof TextMessage text ? text.getText() : message.getBody(Map.class);
    }

    private List<Received> receiveMqtt(int count) throws IOException {
        List<Received> all = new ArrayList<>();
        try (MqttPeer peer = mqtt("reader")) {
            while (all.size() < count) {
                MqttPeer.Packet packet = peer.receive();
                assertThat(packet.type()).isEqualTo("PUBLISH");
                Map<String, String> properties = mqttProperties(packet);
                all.add(new Received(properties.get("#9"), packet.rest(), properties.get("#3"), properties));
            }
            peer.disconnect();
        }
        return all;
    }

    /** Returns the user properties by name, and the other text properties by {@code #} and their identifier. */
    private static Map<String, String> mqttProperties(MqttPeer.Packet packet) throws IOException {
        Map<String, String> properties = new HashMap<>();
        DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(HexFormat.of().parseHex(packet.properties())));
        for (int id = in.read(); id >= 0; id = in.read()) {
            if (id == 1) {
                in.readByte();
            } else {
                properties.put(id == 0x26 ? in.readUTF() : "#" + id, in.readUTF());
            }
        }
        return properties;
    }

    private List<Received> receiveHttp(int count) {
        String consumers = "QUEUE/" + Client.HTTP.queue() + "/consumers";
        String consumer =
                consumers + "/" + http.json("POST", consumers, "{}").json().getString("consumerId");
        List<Received> all = new ArrayList<>();
        while (all.size() < count) {
            TestResponse answer = http.json("POST", consumer + "/messages", "{'max':1}");
            assertThat(answer.text()).contains("token");
            JsonObject message = answer.json().getJsonArray("messages").getJsonObject(0);
            Map<String, String> properties = new HashMap<>();
            message.getJsonObject("properties")
                    .forEach((name, value) -> properties.put(name, ((JsonString) value).getString()));
            Object body = message.get("body") instanceof JsonString text
                    ? text.getString()
                    : requireNonNull(message.get("body"));
            all.add(new Received(
                    message.getString("correlationId"),
                    message.containsKey("encoding") ? Base64.getDecoder().decode((String) body) : body,
                    message.getString("contentType", null),
                    properties));
            http.json("POST", consumer + "/settlements", "{'accept':['" + message.getString("token") + "']}");
        }
        http.delete(consumer);
        return all;
    }

    /** Returns the requests that a delivery point would post. */
    private List<Received> receiveRequests(int count) {
        List<Received> all = new ArrayList<>();
        try (ConsumerFlow flow = broker.bind(new BindRequest(EndpointKind.QUEUE, Client.WEBHOOK.queue(), "hook"));
                ConsumerSession session = flow.openSession()) {
            while (all.size() < count) {
                Delivery delivery = requireNonNull(session.take(Waits.SOON));
                session.present(delivery);
                Map<String, String> headers = new HashMap<>();
                MessageRequest.headers(delivery, Set.of())
                        .forEach(header ->
                                headers.put(header.getKey().replace("Solace-User-Property-", ""), header.getValue()));
                all.add(new Received(
                        headers.get("Solace-Correlation-ID"),
                        MessageRequest.body(delivery.message()),
                        headers.get("Content-Type"),
                        headers));
                broker.vpn().commit(WorkUnit.acknowledging(delivery)).orThrow();
            }
        }
        return all;
    }

    @Override
    public void close() throws ServletException {
        web.close();
        listeners.close();
        broker.close();
    }
}
