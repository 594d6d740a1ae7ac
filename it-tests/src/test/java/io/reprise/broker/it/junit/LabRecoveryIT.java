package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageClasses;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.FileAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers the beans of the example EAR, of which one waits for the other's reply, with the commands of docs/recovery.md. */
@Tag("system")
@SharedDataSource(name = "java:jboss/datasources/Lab", sql = LabRecoveryIT.RESOURCES + "lab.sql")
@SuppressWarnings("NullAway.Init") // set by the first method
class LabRecoveryIT {
    static final String RESOURCES = "examples/ear/ear/src/test/resources/";

    private static final ManualPage PAGE = ManualPage.named("recovery.md");

    private static WildFlyServer server;
    private static TestEnvironment environment;
    private static TestBroker broker;
    private static TestDatabase database;
    private static PageShell shell;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        environment = ServerEnvironment.start(booted -> server = booted);
        broker = new TestBroker(environment.driver(), environment.files());
        environment.driver().beginClass();
        broker.loadDefinitions(RESOURCES + "lab.json");
        database = Objects.requireNonNull(
                environment.databases().prepare(LabRecoveryIT.class.getAnnotation(SharedDataSource.class)));
        server.management().deploy(lab(folder));
        RepriseClient client =
                (RepriseClient) Objects.requireNonNull(environment.services().get(RepriseClient.class));
        shell = new PageShell(folder)
                .withDatabase(SharedDatabase.server())
                .withPrograms(BrokerEar.file().toAbsolutePath().resolveSibling("server"))
                .with(Map.of(
                        "REPRISE_URL", client.server().toString(),
                        "REPRISE_USER", client.user(),
                        "REPRISE_PASSWORD", client.password()));
    }

    private static EnterpriseArchive lab(Path folder) throws IOException {
        PageClasses.compile(List.of(ManualPage.EAR_EXAMPLE), folder);
        JavaArchive samples = ShrinkWrap.create(JavaArchive.class, "samples.jar");
        for (String bean : List.of("com/example/lab/Samples.class", "com/example/lab/Limits.class")) {
            samples.add(new FileAsset(folder.resolve(bean).toFile()), bean);
        }
        return ShrinkWrap.create(EnterpriseArchive.class, "lab.ear").addAsModule(samples);
    }

    @BeforeEach
    void clean() {
        environment.driver().beginTest();
        database.execute("DELETE FROM result");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void sendSamples() {
        broker.publish("samples/ward1", "1,glucose,90");
        broker.publish("samples/ward2", "2,sodium,150");
        broker.assertNothingLeft();
    }

    private static String backUpCommand() {
        return PAGE.code("shell", "restore-point create")
                .replace(
                        "--databases lab",
                        "--databases " + database.column("SELECT DATABASE()").get(0));
    }

    private static void assertRecovered() {
        assertThat(database.column("SELECT verdict FROM result ORDER BY id")).containsExactly("normal", "high");
    }

    @Test
    void aPointWithoutTheAnsweringQueueIsRecoveredAsUsual() throws InterruptedException {
        assertThat(shell.run(backUpCommand())).contains("Created restore point friday for samples.");
        sendSamples();

        assertThat(shell.run("reprise recover friday --exec 'mariadb < friday.sql' --yes"))
                .contains("Redid 2 messages");

        assertRecovered();
    }

    @Test
    void aStuckRecoverySaysHowToGoOnAndIsReplaced() throws InterruptedException {
        shell.run(backUpCommand().replace("--without-queue limits", ""));
        sendSamples();

        assertThat(shell.run("reprise recover friday --exec 'mariadb < friday.sql' --yes --no-wait"))
                .contains("At risk: The messages of queue 'limits' include requests");
        await().atMost(TestBroker.RESTART_TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> shell.run("reprise recovery list").contains("again with --without-queue limits"));
        assertThat(shell.run(PAGE.code("shell", "reprise recover"))).contains("Redid 2 messages");

        assertRecovered();
    }

    @Test
    void aRehearsalNamesTheAnsweringQueue() {
        assertThatThrownBy(() -> broker.rehearseRecovery("lab.ear", database, LabRecoveryIT::sendSamples))
                .hasMessageContainingAll("holds back a new request on queue 'limits'", "withoutQueues");

        broker.withoutQueues("limits").recover(Rehearsal.POINT, database::restore);

        assertRecovered();
    }
}
