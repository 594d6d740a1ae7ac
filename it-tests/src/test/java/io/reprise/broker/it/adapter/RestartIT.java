package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.adapter.probe.StartupSender;
import io.reprise.broker.it.process.Jcmd;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.error.BrokerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.wildfly.plugin.tools.server.ServerManager;

/** The broker is redeployed, and the server reloaded, under an application that sends while it starts. */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RestartIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String QUEUE = "it.started";

    private static WildFlyServer server;
    private static RepriseClient client;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Path definitions = Files.writeString(folder.resolve("definitions.json"), """
                {"definitionsVersion": 1, "msgVpns": [{"msgVpnName": "default",
                  "queues": [{"queueName": "it.started", "ingressEnabled": true}]}, {"msgVpnName": "second"}]}
                """);
        ServerSettings settings = SuiteServer.settings(Path.of("target", "it", "restart"), TestSchema.create())
                .withProperty("reprise.engine.definitionsFile", definitions.toString());
        List<String> options = new ArrayList<>(settings.javaOptions());
        options.add("-XX:SoftRefLRUPolicyMSPerMB=0"); // a soft reference is not a leak
        server = WildFlyServer.create(settings.withJavaOptions(options.toArray(String[]::new)));
        server.start();
        server.management().deploy(BrokerEar.file());
        client = new RepriseClient(server.httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "startup.war").addClass(StartupSender.class));
        client.awaitReady(TIMEOUT);
        endIdleThreadsAfterTheNextReload();
        write(
                Operations.createAddress("subsystem", "datasources", "data-source", "RepriseDS"),
                "max-pool-size",
                new ModelNode(6));
    }

    /** An idle thread of the server's pools references its last task, and with it a class loader, until it runs another. */
    private static void endIdleThreadsAfterTheNextReload() {
        ModelNode worker = Operations.createAddress("subsystem", "io", "worker", "default");
        write(worker, "task-core-threads", new ModelNode(0));
        write(worker, "task-keepalive", new ModelNode(200));
        for (String pool : List.of("short-running-threads", "long-running-threads")) {
            ModelNode threads = Operations.createAddress("subsystem", "jca", "workmanager", "default", pool, "default");
            write(threads, "allow-core-timeout", ModelNode.TRUE);
            write(threads, "keepalive-time", ModelNode.fromJSONString("{\"time\": 1, \"unit\": \"SECONDS\"}"));
        }
    }

    private static void write(ModelNode address, String attribute, ModelNode value) {
        server.management().call(Operations.createWriteAttributeOperation(address, attribute, value));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    @Order(2)
    void aRedeploymentReleasesTheOldClassLoader() throws Exception {
        server.management().deploy(BrokerEar.file());
        client.awaitReady(TIMEOUT);

        // Each check costs a full collection and two JVM starts.
        Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(3)).untilAsserted(() -> {
            Jcmd.run(server.pid(), "GC.run");
            assertThat(Jcmd.run(server.pid(), "VM.class_hierarchy", BrokerException.class.getName())
                            .lines())
                    .filteredOn(line -> line.contains("BrokerException/"))
                    .hasSize(1);
        });
    }

    @Test
    @Order(1)
    void aStartupBeanWaitsForTheBrokerAndItsDefinitionsAtAReload() throws IOException {
        client.deleteQueue(QUEUE);

        ServerManager.builder()
                .client(server.management().client())
                .standalone()
                .executeReload();

        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(client.depth(QUEUE)).isEqualTo(1));
        Awaitility.await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Files.readAllLines(server.log()))
                        .as("boots without errors")
                        .filteredOn(line -> line.contains("WFLYSRV0025"))
                        .hasSize(2));
    }

    @Test
    @Order(3)
    void theSizeOfTheDatasourcesPoolLimitsTheNumberOfVpns() {

        assertThatThrownBy(() -> client.createVpn("third")).hasMessageContainingAll("max-pool-size", "at least 8");
    }

    @Test
    @Order(4)
    void theBrokerClosesBeforeItsDatasourceAtAReloadAndAtShutdown() throws IOException {
        server.stop();

        List<String> log = Files.readAllLines(server.log());
        assertThat(log).noneMatch(line -> line.matches(".*(IJ031013|IJ000615|WFLYEE0110|WFLYCTL0013).*"));
        assertThat(log)
                .filteredOn(line -> line.matches(".*(broker closed|Unbound .*RepriseDS).*"))
                .map(line -> line.contains("RepriseDS") ? "datasource" : "broker")
                .as("a reload, a redeployment and the shutdown")
                .containsExactly("broker", "datasource", "broker", "broker", "datasource");
    }
}
