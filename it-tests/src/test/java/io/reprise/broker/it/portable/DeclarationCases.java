package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.Installation;
import io.reprise.broker.it.setup.ShippedServer;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator sees of the declarations on Reprise: the management API, the alarms and the offline check. */
interface DeclarationCases {
    Duration ALARM_WAIT = Duration.ofSeconds(30);

    private static JsonObject json(String text) {
        return Json.createReader(new StringReader(text)).readObject();
    }

    private static List<JsonObject> monitor(String path) throws Exception {
        return json(Installation.get("SEMP/v2/monitor/msgVpns/default/" + path).body())
                .getJsonArray("data")
                .getValuesAs(JsonObject.class);
    }

    private static Map<String, String> settings(String queue) throws Exception {
        return describe(monitor("queues/" + URLEncoder.encode(queue, StandardCharsets.UTF_8) + "/settings?count=100"));
    }

    private static Map<String, String> describe(List<JsonObject> settings) {
        return settings.stream()
                .collect(Collectors.toMap(
                        setting -> setting.getString("settingName"),
                        setting -> String.valueOf(setting.get("settingValue")).replace("\"", "") + " from "
                                + setting.getString("settingSource")));
    }

    private static List<String> alarms() throws Exception {
        return monitor("alarms?count=100&where=active==true,alarmName==setting-not-honoured").stream()
                .map(alarm -> alarm.getString("subject"))
                .toList();
    }

    @Test
    default void queueExistsOnceDeclaredAndAnAdministratorsValuesWin() throws Exception {
        try (ServerManagement management = ShippedServer.management()) {
            ModelNode add = Operations.createAddOperation(ServerSettingsCases.address("jms-queue", "fresh"));
            add.get("entries").add("java:/fresh");
            add.get("durable").set(false);
            management.call(add);

            Installation.client().changeQueue("fresh", Map.of("maxRedelivery", 10));
            ServerSettingsCases.add(
                    management,
                    "address-setting",
                    "jms.queue.fresh",
                    "max-delivery-attempts=3",
                    "redelivery-delay=1500");
        }

        await().untilAsserted(() -> assertThat(settings("fresh"))
                .contains(
                        entry("maxRedelivery", "10 from administrator"),
                        entry("redeliveryDelayMaxInterval", "15000 from address-setting jms.queue.fresh"),
                        entry("accessType", "non-exclusive from declaration")));
        await().atMost(ALARM_WAIT)
                .untilAsserted(() -> assertThat(alarms()).containsExactly("jms-queue fresh: durable=false"));
        try (ServerManagement management = ShippedServer.management()) {
            management.call(Operations.createRemoveOperation(ServerSettingsCases.address("jms-queue", "fresh")));
        }
        Installation.client().sendToQueue("cfg.unused", "over HTTP");
        assertThat(Installation.client().depth("cfg.unused")).isOne();
    }

    private static ActiveMQConnectionFactory coreFactory() {
        return new ActiveMQConnectionFactory("tcp://" + ShippedServer.HTTP_URI.getAuthority()
                + "?httpUpgradeEnabled=true&httpUpgradeEndpoint=reprise&useEpoll=false&enable1xPrefixes=true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "topic"})
    default void deliveryFollowsAPauseInArtemis(String kind) throws Exception {
        String name = "paused-" + kind;
        boolean queue = kind.equals("queue");
        ModelNode address = ServerSettingsCases.address("jms-" + kind, name);
        ModelNode add = Operations.createAddOperation(address);
        add.get("entries").add("java:/" + name);
        try (ServerManagement management = ShippedServer.management();
                var factory = coreFactory();
                JMSContext context = factory.createContext(Installation.USER, Installation.PASSWORD)) {
            management.call(add);
            Destination destination = queue ? context.createQueue(name) : context.createTopic(name);
            Supplier<JMSConsumer> consumers = () -> queue
                    ? context.createConsumer(destination)
                    : context.createSharedDurableConsumer(context.createTopic(name), name);
            consumers.get().close();

            management.call(Operations.createOperation("pause", address));
            await().atMost(ALARM_WAIT)
                    .until(() -> monitor((queue ? "queues" : "topicEndpoints") + "?where=egressEnabled==false")
                            .toString()
                            .contains(name));
            context.createProducer().send(destination, "held");
            try (JMSConsumer consumer = consumers.get()) {
                assertThat(consumer.receiveNoWait()).isNull();

                management.call(Operations.createOperation("resume", address));
                assertThat(consumer.receiveBody(String.class, ALARM_WAIT.toMillis()))
                        .isEqualTo("held");
            }
            if (!queue) {
                context.unsubscribe(name);
            }
            management.call(Operations.createRemoveOperation(address));
        }
    }

    @Test
    default void wildFlyCountsAndRemovesTheMessagesOfReprisesQueue() throws Exception {
        ModelNode address = ServerSettingsCases.address("jms-queue", "counted");
        try (ServerManagement management = ShippedServer.management();
                var factory = coreFactory();
                JMSContext context = factory.createContext(Installation.USER, Installation.PASSWORD)) {
            declareQueue(management, "counted");
            for (int n = 0; n < 10; n++) {
                context.createProducer().setProperty("n", n).send(context.createQueue("counted"), "waits");
            }
            ToLongBiFunction<String, String> run = (name, filter) -> {
                ModelNode operation = Operations.createOperation(name, address);
                if (!filter.isEmpty()) {
                    operation.get("filter").set(filter);
                }
                return management.call(operation).asLong();
            };

            assertThat(run.applyAsLong("count-messages", "")).isEqualTo(10);
            assertThat(run.applyAsLong("count-messages", "n < 3 AND JMSPriority = 4"))
                    .isEqualTo(3);
            assertThatThrownBy(() -> run.applyAsLong("remove-messages", "n <"))
                    .hasMessageContaining("reprise queue purge counted");
            assertThat(run.applyAsLong("remove-messages", "n < 3")).isEqualTo(3);
            assertThat(run.applyAsLong("remove-messages", "")).isEqualTo(7);
            assertThat(Installation.client().depth("counted")).isZero();
            management.call(Operations.createRemoveOperation(address));
        }
    }

    private static String declareQueue(ServerManagement management, String name) {
        ModelNode add = Operations.createAddOperation(ServerSettingsCases.address("jms-queue", name));
        add.get("entries").add("java:/" + name);
        management.call(add);
        return name;
    }

    @ParameterizedTest
    @ValueSource(strings = {"amqp", "core"})
    default void remoteClientAttachesToAnUnusedQueueAndIsMonitored(String protocol) throws Exception {
        String client = "first-" + protocol;
        try (ServerManagement management = ShippedServer.management();
                var core = coreFactory()) {
            ConnectionFactory factory = protocol.equals("core")
                    ? core
                    : new JmsConnectionFactory(Installation.client().awaitListener(protocol, ALARM_WAIT));
            try (JMSContext context = factory.createContext(Installation.USER, Installation.PASSWORD)) {
                context.setClientID(client);

                String written = declareQueue(management, protocol + ".written");
                context.createProducer().send(context.createQueue(written), "sent");
                String read = declareQueue(management, protocol + ".read");
                JMSConsumer consumer = context.createConsumer(context.createQueue(read));
                Installation.client().sendToQueue(read, "received");

                assertThat(consumer.receive(ALARM_WAIT.toMillis())).isNotNull();
                assertThat(Installation.client().depth(written)).isOne();
                await().atMost(ALARM_WAIT).untilAsserted(() -> assertMonitored(protocol, client, read));
            }
        }
    }

    /** Reads what the console's views read, for a client that has sent one message and acknowledged one. */
    private static void assertMonitored(String protocol, String client, String queue) throws Exception {
        String named = "?where=clientName==" + client;
        assertThat(fields("connections" + named, "protocol", "clientUsername", "receivedMsgs", "sentMsgs"))
                .containsExactly(protocol, Installation.USER, "1", "1");
        assertThat(fields("clients" + named, "publishedMsgs")).containsExactly("1");
        assertThat(fields(
                        "queues/" + queue + "/txFlows",
                        "clientName",
                        "clientUsername",
                        "presentedMsgCount",
                        "ackedMsgCount"))
                .containsExactly(client, Installation.USER, "1", "1");
        String metrics = Installation.get("metrics").body();
        for (String metric : List.of(
                "connections",
                "received_messages_total",
                "sent_messages_total",
                "received_bytes_total",
                "sent_bytes_total")) {
            assertThat(metrics).containsPattern("reprise_wire_%s\\{protocol=\"%s\"} [1-9]".formatted(metric, protocol));
        }
    }

    private static List<String> fields(String path, String... names) throws Exception {
        return monitor(path).stream()
                .flatMap(row -> Stream.of(names)
                        .map(name -> String.valueOf(row.get(name)).replace("\"", "")))
                .toList();
    }

    @Test
    default void jmsBridgeOnARedirectedFactoryReadsFromReprise() {
        try (ServerManagement management = ShippedServer.management()) {
            String source = declareQueue(management, "bridge.source");
            String target = declareQueue(management, "bridge.target");
            ModelNode bridge = Operations.createAddress("subsystem", "messaging-activemq", "jms-bridge", "out");
            ModelNode add = Operations.createAddOperation(bridge);
            Map.of(
                            "module", "org.apache.activemq.artemis",
                            "source-connection-factory", "java:/ConnectionFactory",
                            "source-destination", "java:/" + source,
                            "target-connection-factory", "java:/ArtemisConnectionFactory",
                            "target-destination", "java:/" + target,
                            "quality-of-service", "DUPLICATES_OK",
                            "add-messageID-in-header", "true")
                    .forEach((name, value) -> add.get(name).set(value));
            management.call(add);
            try {
                Installation.client().sendToQueue(source, "across");

                await().atMost(ALARM_WAIT).until(() -> ShippedServer.artemisCounter(target, "message-count") == 1);
                await().atMost(ALARM_WAIT).until(() -> Installation.client().depth(source) == 0);
            } finally {
                management.call(Operations.createRemoveOperation(bridge));
            }
        }
    }

    @Test
    default void offlineCheckPredictsTheSettingsAndTheAlarms(@TempDir Path folder) throws Exception {
        Path war = folder.resolve("configured.war");
        Archives.configured().as(ZipExporter.class).exportTo(war.toFile());
        Path configuration = ShippedServer.HOME.resolve("standalone/configuration/standalone-full.xml");
        try (ServerManagement management = ShippedServer.management()) {
            ServerSettingsCases.add(
                    management,
                    "address-setting",
                    "jms.queue.cfg.unused",
                    "address-full-policy=BLOCK",
                    "max-size-bytes=9000000");

            Cli.Result result = new Cli().run("migrate check --json", configuration.toString(), war.toString());

            assertThat(result.exitCode()).as(result.err()).isEqualTo(7);
            JsonObject report = json(result.out());
            String problem = "address-setting jms.queue.cfg.unused: address-full-policy=BLOCK";
            assertThat(report.getJsonArray("problems").getValuesAs(JsonObject.class))
                    .extracting(each -> each.getString("subject"))
                    .contains(problem);
            await().atMost(ALARM_WAIT).untilAsserted(() -> assertThat(alarms()).containsExactly(problem));
            List<JsonObject> queues = report.getJsonArray("destinations").getValuesAs(JsonObject.class).stream()
                    .filter(each -> each.getString("kind").equals("queue")
                            && each.getString("file").contains("configured.war"))
                    .toList();
            assertThat(queues).hasSize(12);
            for (JsonObject queue : queues) {
                assertThat(settings(queue.getString("name")))
                        .as(queue.getString("name"))
                        .containsAllEntriesOf(
                                describe(queue.getJsonArray("settings").getValuesAs(JsonObject.class)));
            }
            management.call(Operations.createRemoveOperation(
                    ServerSettingsCases.address("address-setting", "jms.queue.cfg.unused")));
        }
    }
}
