package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/installation.md and the set-up of docs/cluster.md on a server without HTTPS, with waiting messages and an
 * application that shares the driver.
 */
@Tag("system")
class InstallationPageIT {
    private static final String CONTROLLER = " --controller=127.0.0.1:" + ShippedServer.MANAGEMENT_PORT;
    private static final ManualPage CLUSTER = ManualPage.named("cluster.md");
    private static final String PASSWORD = "change-me";

    private final ManualPage page = ManualPage.named("installation.md");
    private final Map<String, String> variables = new HashMap<>(Map.of("REPRISE_PASSWORD", Installation.PASSWORD));
    private ShippedServer server;
    private Path archive;
    private TestSchema schema;

    @BeforeEach
    void unpackAndCreateTheDatabase(@TempDir Path folder) throws IOException, SQLException {
        archive = new UnpackedArchive(folder).folder();
        server = ShippedServer.unpack();
        ShippedServer.removeFromConfiguration("<https-listener [^>]*>");
        TestSchema administrator = TestSchema.create();
        String name = administrator.column("SELECT DATABASE()").get(0) + "_page";
        for (String statement : page.code("sql").stream().flatMap(String::lines).toList()) {
            administrator.execute(statement.replace("reprise", name).replaceFirst(";.*", ""));
        }
        schema = new TestSchema(administrator.jdbcUrl() + "_page", name, PASSWORD);
        Path properties = archive.resolve("reprise.properties");
        Files.writeString(
                properties, onThisMachine(Files.readString(properties)).replace("user=reprise", "user=" + name));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void messagesAndTheApplicationSurviveBothWaysToUninstall() throws Exception {
        run("configure offline/reprise-setup.cli");
        server.start("");
        deployWithMessagesAndApplication();

        run("--file=reprise-undo.cli");
        assertShopAnswers();

        run("--db-url");
        assertThat(Installation.client().depth("orders")).isEqualTo(2);
        assertShopAnswers();
        Installation.client().sendToQueue("orders", "third");

        assertUninstallsAsShown();
    }

    @Test
    @Tag("campaign")
    void setsUpARunningServerAndUpgradesItWithItsMessages() throws Exception {
        server.start("");
        run("configure reprise-setup.cli");
        deployWithMessagesAndApplication();
        Installation.client().sendToQueue("orders", "third");
        try (var ear = FileSystems.newFileSystem(archive.resolve("broker-ear.ear"))) {
            Files.createFile(ear.getPath("another-build"));
        }

        assertThat(run("/opt/wildfly --user alice")).contains("will upgrade from", "a message was stored");
        assertUninstallsAsShown();
        run("--db-url");

        assertThat(Installation.client().depth("orders")).isEqualTo(3);
    }

    @Test
    @Tag("campaign")
    void messagesSurviveTheStepsToAClusterWithProductionSettings(@TempDir Path secondHome) throws Exception {
        run("configure offline/reprise-setup.cli");
        server.start("");
        deployWithMessagesAndApplication();
        server.close();
        int firstPort = FreePort.any();
        int secondOffset = ShippedServer.freeOffset();
        variables.put("PATH", archive + ":" + System.getenv("PATH"));
        variables.put("REPRISE_USER", Installation.USER);
        variables.put("REPRISE_URL", ShippedServer.HTTP_URI.toString());

        try (ShippedServer second = ShippedServer.unpackInto(secondHome)) {
            for (String installed : List.of("standalone/configuration", "standalone/data/content")) {
                FileTree.delete(secondHome.resolve(installed));
                FileTree.copy(ShippedServer.HOME.resolve(installed), secondHome.resolve(installed));
            }
            run(CLUSTER, "keytool");
            configureNode(server, firstPort, firstPort);
            configureNode(second, FreePort.any(), firstPort);
            startNode(server, "node1", ShippedServer.PORT_OFFSET);
            startNode(second, "node2", secondOffset);
            assertThat(run(CLUSTER, "reprise nodes"))
                    .containsPattern("node1 .*member")
                    .containsPattern("node2 .*member");

            assertEachNodeNeedsProductionSettings(second, secondOffset);
            assertThat(Installation.client().depth("orders")).isEqualTo(2);
        }
    }

    private void configureNode(ShippedServer node, int port, int contactPort) throws IOException {
        Path file = archive.resolve("reprise.properties");
        String withoutCluster = Files.readString(file);
        Files.writeString(
                file,
                withoutCluster
                        + onThisMachine(CLUSTER.code("properties").get(0))
                                .replaceFirst("members=.*", "members=127.0.0.1[" + contactPort + "]")
                                .replace("10.0.0.1", "127.0.0.1")
                        + "reprise.cluster.port=" + port + "\n");
        runOn(node, CLUSTER.commands("reprise-cluster.cli"));
        Files.writeString(file, withoutCluster);
    }

    private static void startNode(ShippedServer node, String name, int portOffset) {
        String command = CLUSTER.commands("standalone.sh").replace("node1", name)
                + " -Djboss.socket.binding.port-offset=" + portOffset;
        node.start(
                "",
                Stream.of(command.split("\\s"))
                        .filter(word -> word.startsWith("-D"))
                        .toArray(String[]::new));
        new RepriseClient(
                        URI.create("http://127.0.0.1:" + (8080 + portOffset)), Installation.USER, Installation.PASSWORD)
                .awaitReady(Duration.ofMinutes(1));
    }

    /** Begins with the node that does not own the VPN. */
    private void assertEachNodeNeedsProductionSettings(ShippedServer second, int portOffset) {
        String install = "reprise server install --production";
        String onSecond = install + " --controller=127.0.0.1:" + (9990 + portOffset);

        assertThat(runOn(second, onSecond + " --dry-run"))
                .contains("run this command on each node")
                .containsPattern("would change.*queue orders.*redeliveryDelayEnabled=true");
        assertThat(runOn(second, PageShell.confirming(onSecond)))
                .contains("will close 'default'", "run this command on each node");
        assertThat(runOn(server, install + CONTROLLER))
                .contains("will set reprise.outageExceptions", "keeps its retry defaults", "keeps its replay log")
                .doesNotContain("will close", "queue orders");
    }

    private void assertUninstallsAsShown() throws IOException {
        List<String> shown = page.blocks().stream()
                .filter(block -> block.code().contains("server uninstall"))
                .flatMap(block -> block.output().lines())
                .toList();
        // The answer is typed ahead, so its line break comes before the question.
        String output = run("server uninstall").replace("[y/N] ", "[y/N]\n");
        assertThat(output.lines()).containsSubsequence(shown);
        assertShopAnswers();
        assertThat(server.configuration())
                .filteredOn(line -> line.matches(".*(reprise[.-]|Reprise|broker-ear).*"))
                .allMatch(line -> line.contains("reprise-mariadb-driver.jar"));
    }

    private void deployWithMessagesAndApplication() {
        run("add-user.sh");
        run("deploy /path/to/broker-ear.ear");
        RepriseClient broker = Installation.client();
        broker.awaitReady(Duration.ofMinutes(1));
        broker.createQueue("orders", Map.of());
        broker.sendToQueue("orders", "first");
        broker.sendToQueue("orders", "second");
        ModelNode add = Operations.createAddOperation(
                Operations.createAddress("subsystem", "datasources", "data-source", "ShopDS"));
        Map.of(
                        "jndi-name",
                        "java:/ShopDS",
                        "driver-name",
                        "reprise-mariadb-driver.jar",
                        "connection-url",
                        schema.jdbcUrl(),
                        "user-name",
                        schema.user(),
                        "password",
                        PASSWORD)
                .forEach((name, value) -> add.get(name).set(value));
        SetupScriptIT.manage(management -> {
            management.call(add);
            management.deploy(ShrinkWrap.create(WebArchive.class, "shop.war")
                    .addAsWebResource(new StringAsset("open"), "index.html")
                    .addAsResource(new StringAsset("""
                            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                              <persistence-unit name="shop"><jta-data-source>java:/ShopDS</jta-data-source></persistence-unit>
                            </persistence>
                            """), "META-INF/persistence.xml"));
        });
    }

    private static void assertShopAnswers() throws IOException {
        try (InputStream body =
                ShippedServer.HTTP_URI.resolve("/shop/index.html").toURL().openStream()) {
            assertThat(body).hasContent("open");
        }
    }

    private String run(String text) {
        return run(page, text);
    }

    /** Runs the block that contains the text. The test starts the server itself, and answers the installer's questions. */
    private String run(ManualPage from, String text) {
        String script = onThisMachine(from.commands(text))
                .replaceAll(".*standalone.sh.*", "")
                .replace("--db-user reprise", "--db-user " + schema.user())
                .replace("/opt/wildfly", "\"$JBOSS_HOME\"" + CONTROLLER)
                .replace("--connect", "--connect" + CONTROLLER)
                .replace("configure reprise-setup.cli", "configure reprise-setup.cli --" + CONTROLLER);
        return runOn(server, script.contains("reprise server") ? PageShell.confirming(script) : script);
    }

    private String runOn(ShippedServer node, String script) {
        ProgramResult result = node.run(archive, variables, "/bin/sh", "-ec", script);
        System.out.println(result.output());
        result.assertSuccess();
        return result.output();
    }

    private String onThisMachine(String text) {
        return text.replace("jdbc:mariadb://localhost:3306/reprise", schema.jdbcUrl())
                .replace("/etc/reprise", archive.toString())
                .replace("/path/to/mariadb", "lib/mariadb")
                .replace("/path/to/", "");
    }
}
