package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.portable.Archives;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs from the archive on a stopped WildFly, both outside the checkout. {@link SetupScriptIT} has a running one. */
@Tag("system")
@Tag("smoke")
class DistributionIT {
    @TempDir
    Path folder = Path.of("");

    @Test
    void installsTwiceRunsAnApplicationAndUninstalls() throws Exception {
        UnpackedArchive archive = new UnpackedArchive(folder.resolve("with space"));
        TestSchema empty = TestSchema.create();
        TestSchema missing = new TestSchema(empty.jdbcUrl() + "_new", empty.user(), empty.password());
        try (ShippedServer server = ShippedServer.unpackInto(wildFly())) {
            List<String> stock = server.configurationWithoutNodeIdentifier();
            Map<Path, String> untouched = serverFiles();

            assertThat(succeeded(archive.install(server, missing, "--dry-run")))
                    .contains("would create", "would run reprise-setup.cli in replace mode", "would add alice");
            assertThat(serverFiles()).isEqualTo(untouched);
            assertThat(empty.column("SHOW DATABASES LIKE '%\\_new'")).isEmpty();

            Path file = wildFly().resolve("standalone/configuration/standalone-full.xml");
            Files.writeString(
                    file.resolveSibling("own.xml"),
                    Files.readString(file).replace(" java:jboss/DefaultJMSConnectionFactory", ""));
            assertThat(archive.install(server, missing, "--dry-run", "--server-config=own.xml")
                            .output())
                    .contains("reprise: Refused: the default JMS connection factory is not activemq-ra");

            assertThat(succeeded(archive.install(server, missing, "--hold-format-level")))
                    .contains("a message was stored")
                    .doesNotContain("Pending");
            assertThat(server.nodeIdentifier()).containsPattern("jboss.tx.node.id:\\p{XDigit}{16}}");
            assertThat(server.configuration())
                    .anyMatch(line -> line.contains("${RecoveryEnvironmentBean.periodicRecoveryPeriod:10}"));
            assertThat(archive.install(server, empty).output()).contains("is set up with the database");

            server.start("");
            List<String> installed = server.configuration();
            assertThat(succeeded(archive.install(server, missing)))
                    .contains("running", "is set up in replace mode", "is deployed", "a message was stored");
            assertThat(server.configuration()).isEqualTo(installed);
            assertThat(Installation.get("SEMP/v2/config/msgVpns/default/queues").body())
                    .doesNotContain("install-check");

            Cli cli = Cli.at(ShippedServer.HTTP_URI, Installation.USER, Installation.PASSWORD);
            assertThat(cli.run("status").ok())
                    .contains("Format level 7")
                    .doesNotContain("Artemis", "upgrade-unfinished", "default-node-identifier");
            assertThat(cli.run("upgrade finalize").ok()).contains("already at format level 7");
            cli.run("log create all").ok();
            assertThat(succeeded(archive.install(server, missing))).contains("a message was stored");
            assertThat(cli.run("log export").ok()).isEmpty();
            assertThat(Installation.get("SEMP/v2/config/msgVpns").body()).doesNotContain("install-check");

            SetupScriptIT.manage(management -> management.deploy(Archives.annotations()));
            Installation.awaitSubscriber();
            SetupScriptIT.greet();
            assertThat(ShippedServer.artemisCounter("Greetings", "messages-added"))
                    .isZero();
            SetupScriptIT.manage(management -> management.undeploy("annotations.war"));
            server.kill();

            assertThat(succeeded(archive.uninstall(server, "--dry-run"))).contains("would undeploy");
            succeeded(archive.uninstall(server));
            assertThat(server.configurationWithoutNodeIdentifier()).containsExactlyInAnyOrderElementsOf(stock);
            assertThat(succeeded(archive.uninstall(server))).contains("not installed");
            assertThat(missing.column("SHOW TABLES")).contains("log_entry");
        }
    }

    /** The broker refuses to start with a setting that it does not know. */
    @Test
    @Tag("campaign")
    void firstInstallationThatFailsIsUndone() throws Exception {
        UnpackedArchive archive = new UnpackedArchive(folder);
        try (ShippedServer server = ShippedServer.unpack()) {
            ShippedServer.editConfiguration("</extensions>", """
                    </extensions>
                    <system-properties>
                    <property name="reprise.engine.unknown" value="1"/>
                    </system-properties>""");
            List<String> before = server.configurationWithoutNodeIdentifier();
            ProgramResult stopped = archive.install(server, TestSchema.create());
            assertThat(stopped.output()).contains("cannot deploy the broker", "The installation was undone");
            assertThat(server.configurationWithoutNodeIdentifier()).containsExactlyInAnyOrderElementsOf(before);
            server.start("");
            SetupScriptIT.manage(management -> management.deploy(Archives.annotations()));

            ProgramResult running = archive.install(server, TestSchema.create(), "--yes");

            assertThat(running.status()).isNotZero();
            assertThat(running.output()).contains("reprise.engine.unknown", "The installation was undone");
            SetupScriptIT.greet();
        }
    }

    @Test
    void failedCheckNamesItsCauseAndChangesNothing() throws Exception {
        ShippedServer.unpackInto(wildFly());
        Files.writeString(wildFly().resolve("standalone/configuration/application-users.properties"), "bob=00");
        Map<Path, String> untouched = serverFiles();
        TestSchema schema = TestSchema.create();
        String name = schema.column("SELECT DATABASE()").get(0);
        schema.execute("CREATE USER limited_" + name + " IDENTIFIED BY 'p'");
        schema.execute("GRANT SELECT, INSERT, UPDATE, DELETE, CREATE ON " + name + ".* TO limited_" + name);
        Cli cli = new Cli().with("REPRISE_PASSWORD", "secret").with("REPRISE_DB_PASSWORD", schema.password());
        String install = "server install --wildfly " + wildFly() + " --db-url ";
        String onSchema = install + schema.jdbcUrl();

        assertThat(cli.run(install + "jdbc:mariadb://127.0.0.1:" + FreePort.any() + "/r")
                        .failed(4))
                .contains("Cannot use");
        assertThat(cli.run(onSchema + "?password=hidden").failed(2)).doesNotContain("hidden");
        assertThat(cli.run(onSchema + "?transactionReplay=true").failed(1)).contains("would not start");
        assertThat(cli.run(onSchema + " --server-config standalone.xml").failed(2))
                .contains("no messaging");
        assertThat(cli.run(onSchema + " --user bob").failed(3)).contains("another password");
        assertThat(cli.run(onSchema + " --driver " + wildFly().resolve("jboss-modules.jar"))
                        .failed(2))
                .contains("is not the jar of MariaDB");
        assertThat(cli.with("REPRISE_DB_PASSWORD", "p").run(onSchema).failed(3)).contains("CREATE USER");
        assertThat(cli.run(onSchema + " --db-user limited_" + name).failed(3))
                .contains("may not run ALTER, CREATE INDEX, DROP.", "GRANT ALL");
        assertThat(serverFiles()).isEqualTo(untouched);
        assertThat(schema.column("SHOW TABLES")).isEmpty();
    }

    private Path wildFly() {
        return folder.resolve("wildfly");
    }

    private Map<Path, String> serverFiles() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(wildFly().resolve("standalone"))) {
            for (Path file : all.toList()) {
                files.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        return files;
    }

    private static String succeeded(ProgramResult result) {
        result.assertSuccess();
        return result.output();
    }
}
