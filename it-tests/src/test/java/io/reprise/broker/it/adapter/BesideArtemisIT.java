package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.adapter.probe.ArtemisApplication;
import io.reprise.broker.it.adapter.probe.LegacyInvalid;
import io.reprise.broker.it.adapter.probe.LegacyReader;
import io.reprise.broker.it.adapter.probe.LegacyWorker;
import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application written for Artemis, after a cold start of a server where Artemis keeps the standard factories. */
@Tag("system")
class BesideArtemisIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static WildFlyServer server;
    private static RepriseClient client;
    private static ProbeApplication application;

    @BeforeAll
    static void deployAndRestart() {
        server = WildFlyServer.create(
                SuiteServer.settings(Path.of("target", "it", "beside-artemis"), TestSchema.create())
                        .withConfiguration(ServerConfiguration.reprise().withArtemis()));
        server.start();
        SuiteServer.install(server.management(), BrokerEar.file());
        application = new ProbeApplication(server::management, server.httpUri(), "legacy")
                .deploy(ArtemisApplication.class, LegacyWorker.class, LegacyReader.class, LegacyInvalid.class);
        addGenericAcceptor();
        server.stop();
        server.start();
        client = new RepriseClient(server.httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> client.temporaryTopicEndpoints() == 1);
    }

    private static void addGenericAcceptor() {
        ModelNode add = Operations.createAddOperation(
                Operations.createAddress("subsystem", "messaging-activemq", "server", "default", "acceptor", "own"));
        add.get("factory-class").set("org.apache.activemq.artemis.core.remoting.impl.netty.NettyAcceptorFactory");
        add.get("params", "host").set("127.0.0.1");
        add.get("params", "port").set(Integer.toString(FreePort.any()));
        server.management().call(add);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void statusNamesTheOpenAcceptorsOfArtemis() {
        Cli cli = Cli.at(server.httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());

        assertThat(cli.run("status").out().lines().filter(line -> line.endsWith(":remove")))
                .containsExactly(
                        "  /subsystem=messaging-activemq/server=default/acceptor=own:remove",
                        "  /subsystem=messaging-activemq/server=default/http-acceptor=http-acceptor:remove",
                        "  /subsystem=messaging-activemq/server=default/http-acceptor=http-acceptor-throughput:remove");
    }

    @Test
    void bootsWithAnInvalidBeanAndReportsIt() {
        assertThat(client.alarms("activation-invalid"))
                .singleElement()
                .asString()
                .contains("maxSession = 'many'");
    }

    @Test
    void raisesNoAlarmForAStartingBroker() throws IOException {
        assertThat(Files.readAllLines(server.log()))
                .noneMatch(line -> line.contains("activation-unbound") && line.contains("starting"));
    }

    @Test
    void createsAQueueByNameOnlyIfTheServerDeclaresIt() {
        assertThat(application.get("send?do=spare")).isEqualTo("sent");
        assertThat(application.get("send?do=spear")).contains("InvalidDestination");

        assertThat(client.depth("spare")).isEqualTo(1);
        assertThat(client.hasQueue("spear")).isFalse();
    }

    @Test
    void deadLettersAsTheBeanSpecifies() {
        application.get("send?do=work");

        await().atMost(TIMEOUT).ignoreExceptions().until(() -> client.depth("failed") == 1);
        assertThat(application.awaitRecorded("Worker", 2)).hasSize(2);
    }

    @Test
    void beanOnADeclaredTopicReceivesItsMessages() {
        application.get("send?do=news");
        application.get("send?do=news");

        assertThat(application.awaitRecorded("Reader", 2)).hasSize(2);
    }

    @Test
    void alarmNamesTheFactoriesThatReplaceModeWouldRedirect() {
        assertThat(application.get("send?do=work&artemis=true")).isEqualTo("sent");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(client.alarms("destination-split"))
                        .satisfiesExactlyInAnyOrder(
                                queue -> assertThat(queue)
                                        .contains("queue 'work'", "java:/JmsXA", "waiting in Artemis: 1"),
                                topic ->
                                        assertThat(topic).contains("connectionFactoryLookup", "reprise.mode=replace")));
    }
}
