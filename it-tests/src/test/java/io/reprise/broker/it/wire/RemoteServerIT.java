package io.reprise.broker.it.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Beans on a second WildFly consume and send through an ordinary pooled-connection-factory, while each server is killed between a prepare
 * and its commit, the broker is redeployed, and their queue is replayed. Both servers have WildFly's default node identifier.
 */
class RemoteServerIT {
    private static final Duration WAIT = Duration.ofMinutes(2);
    private static final Path FOLDER = Path.of("target", "it", "remote-server").toAbsolutePath();
    private static final ApplicationUser ADMIN = SuiteUsers.SUITE;
    private static final ApplicationUser SHOP = ApplicationUser.withGeneratedPassword("shop", "guest");

    private final List<String> sent = new ArrayList<>();

    @TempDir
    Path holds;

    @Test
    @Tag("system")
    void everyMessageIsRelayedExactlyOnceThroughAKillOfTheBroker() throws Exception {
        relay(20, false);
    }

    @Test
    @Tag("campaign")
    void everyMessageIsRelayedExactlyOnceThroughAKillOfEachServer() throws Exception {
        relay(100, true);
    }

    private void relay(int messagesPerStep, boolean killsTheClient) throws Exception {
        TestSchema schema = TestSchema.create();
        try (WildFlyServer broker = WildFlyServer.create(settings("broker", ServerConfiguration.replacingArtemis())
                        .withDatabase(
                                schema.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS, schema.user(), schema.password())
                        .withUser(ADMIN)
                        .withUser(SHOP));
                WildFlyServer shop = WildFlyServer.create(settings("shop", ServerConfiguration.unprepared())
                        .withProperty(RemoteRelayBean.HOLDS, holds.toString()))) {
            RepriseClient client = start(broker, shop);
            send(client, messagesPerStep);
            awaitRelayed(client);

            Path hold = holdAfterPrepare(client, "killsTheBroker", messagesPerStep);
            broker.kill();
            Files.delete(hold);
            broker.start();
            client.awaitReady(WAIT);
            awaitRelayed(client);

            if (killsTheClient) {
                hold = holdAfterPrepare(client, "killsTheClient", messagesPerStep);
                shop.kill();
                Files.delete(hold);
                client.publish("news", "missed");
                sent.add("missed");
                shop.start();
                awaitRelayed(client);
            }

            send(client, messagesPerStep);
            broker.management().deploy(BrokerEar.file());
            client.awaitReady(WAIT);
            send(client, messagesPerStep);
            awaitRelayed(client);

            replay(client, messagesPerStep);

            assertThat(browseOut(broker)).containsExactlyInAnyOrderElementsOf(sent);
            assertThatARecoveryNamesWhatItCannotControl(broker, client);
        }
    }

    private void replay(RepriseClient client, int count) {
        client.createReplayLog("log", Map.of("maxSpoolUsage", 10));
        send(client, count);
        awaitRelayed(client);

        client.startReplay("in", Map.of());
        sent.addAll(List.copyOf(sent.subList(sent.size() - count, sent.size())));

        client.awaitReplayed("in", WAIT);
        awaitRelayed(client);
    }

    private void assertThatARecoveryNamesWhatItCannotControl(WildFlyServer broker, RepriseClient client) {
        Cli cli = Cli.at(broker.httpUri(), ADMIN.name(), ADMIN.password());
        assertThat(cli.run("restore-point create remote --application shop.war").failed(5))
                .contains("does not run on any");
        cli.run("restore-point create remote --queue in --exec true").ok();
        send(client, 5);
        awaitRelayed(client);

        String output = cli.run("recover remote --drop-sends --exec true --yes").ok();

        assertThat(output.lines())
                .as(output)
                .filteredOn(line -> line.matches("At risk: .*'in'.*") && line.contains("send"))
                .hasSize(2);
        assertThat(output.lines())
                .as(output)
                .filteredOn(line -> line.matches("At risk: .*cannot restart.*'in'.*"))
                .hasSize(2);
    }

    private static ServerSettings settings(String name, ServerConfiguration configuration) {
        return ServerSettings.in(FOLDER.resolve(name))
                .withConfiguration(configuration)
                .withJavaOptions(JavaProcess.serverOptions())
                .withProperty("jboss.tx.node.id", "1")
                .withProperty("JTAEnvironmentBean.orphanSafetyInterval", "2000")
                .withRecoveryEvery(1);
    }

    private static RepriseClient start(WildFlyServer broker, WildFlyServer shop) {
        broker.start();
        broker.management().deploy(BrokerEar.file());
        RepriseClient client = new RepriseClient(broker.httpUri(), ADMIN.name(), ADMIN.password());
        client.awaitReady(WAIT);
        client.awaitListener("core", WAIT);
        // The application creates the queue "out" through the management address.
        for (String right : List.of("manage", "create-durable-queue")) {
            broker.management()
                    .call(Operations.createWriteAttributeOperation(
                            Operations.createAddress(
                                    "subsystem",
                                    "messaging-activemq",
                                    "server",
                                    "default",
                                    "security-setting",
                                    "#",
                                    "role",
                                    "guest"),
                            right,
                            true));
        }
        client.createQueue("in", Map.of("permission", "consume", "accessType", "non-exclusive"));
        shop.start();
        add(
                shop,
                Map.of("host", "127.0.0.1", "port", broker.httpUri().getPort()),
                "socket-binding-group",
                "standard-sockets",
                "remote-destination-outbound-socket-binding",
                "remote");
        add(
                shop,
                Map.of("socket-binding", "remote", "endpoint", "http-acceptor"),
                "subsystem",
                "messaging-activemq",
                "http-connector",
                "remote");
        add(
                shop,
                Map.of(
                        "connectors",
                        List.of("remote"),
                        "entries",
                        List.of("java:/jms/remote"),
                        "user",
                        SHOP.name(),
                        "password",
                        SHOP.password()),
                "subsystem",
                "messaging-activemq",
                "pooled-connection-factory",
                "remote");
        shop.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "shop.war")
                        .addClasses(RemoteRelayBean.class, RemoteSubscriberBean.class));
        client.awaitConsumers("in", 15, WAIT);
        return client;
    }

    private static void add(WildFlyServer server, Map<String, Object> attributes, String... address) {
        ModelNode operation = Operations.createAddOperation(Operations.createAddress(address));
        attributes.forEach((name, value) -> {
            if (value instanceof List<?> items) {
                items.forEach(item -> operation.get(name).add(item.toString()));
            } else {
                operation.get(name).set(value.toString());
            }
        });
        server.management().call(operation);
    }

    private void send(RepriseClient client, int count) {
        int first = sent.size();
        for (int i = first; i < first + count; i++) {
            sent.add("m" + i);
            client.sendToQueue("in", "m" + i);
        }
    }

    /** Returns the file that keeps one transaction prepared, while others are still running. */
    private Path holdAfterPrepare(RepriseClient client, String text, int count) throws IOException {
        Path hold = Files.createFile(holds.resolve(text));
        sent.add(text);
        client.sendToQueue("in", text);
        await().atMost(WAIT).until(() -> Files.size(hold) > 0);
        assertThat(client.preparedBranches()).isPositive();
        send(client, count);
        return hold;
    }

    private void awaitRelayed(RepriseClient client) {
        await().atMost(WAIT)
                .untilAsserted(() -> assertThat(
                                List.of(client.depth("in"), client.depth("out"), (long) client.preparedBranches()))
                        .containsExactly(0L, (long) sent.size(), 0L));
    }

    private static List<String> browseOut(WildFlyServer broker) throws JMSException {
        try (var factory = new ActiveMQConnectionFactory(
                        "tcp://" + broker.httpUri().getAuthority() + "?httpUpgradeEnabled=true&useEpoll=false");
                JMSContext context = factory.createContext(SHOP.name(), SHOP.password())) {
            List<String> texts = new ArrayList<>();
            for (Enumeration<?> all =
                            context.createBrowser(context.createQueue("out")).getEnumeration();
                    all.hasMoreElements(); ) {
                texts.add(((TextMessage) all.nextElement()).getText());
            }
            return texts;
        }
    }
}
