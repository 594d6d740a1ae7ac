package io.reprise.broker.it.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.portable.RemoteClient;
import io.reprise.broker.it.portable.RemoteProgram;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the demonstration as a user does, in a separate process, and checks its output and exit status. */
@Tag("system")
class RunRepriseIT {

    private static final int SIGINT = 2;
    private static final Path DATA = Path.of("target", "it", "run").toAbsolutePath();

    @BeforeAll
    static void startWithoutData() throws IOException {
        FileTree.delete(DATA);
    }

    @Test
    void demonstrationSucceedsTwiceOnSameDataAndStopsOnInterrupt() throws Exception {
        JavaProcess first = start(DATA.resolve("twice"), "-Drun.exit=true");
        assertThat(first.exitStatus())
                .as(String.join("\n", first.outputLines()))
                .isZero();
        assertQuiet(first.outputLines());
        assertThat(first.outputLines()).noneMatch(line -> line.contains("earlier runs"));

        int managementPort = FreePort.any();
        JavaProcess second = start(DATA.resolve("twice"), "-Drun.verbose", "-Drun.management.port=" + managementPort);
        String mosquittoSub = second.awaitLine("  prices      ");
        second.awaitLine("Press Ctrl-C to stop.");
        Process prices = new ProcessBuilder("sh", "-c", mosquittoSub + " -C 4 -W 60")
                .redirectErrorStream(true)
                .start();
        List<String> priceLines = prices.inputReader(UTF_8).lines().toList();
        try {
            assertEndsClean(second.outputLines());
            assertAcceptsUnescapedUrls(second.outputLines());
            assertServesARemoteClient(second.outputLines());
            assertDeploysPlainPersistenceUnit(DATA.resolve("twice"), managementPort);
        } finally {
            interrupt(second);
        }
        assertDemonstration(second.outputLines());
        assertThat(priceLines).hasSize(4).contains("/Stocks/NYSE/IBM Mar 1 2010: 125.55");
        assertThat(second.outputLines()).anyMatch(line -> line.matches("  AMQP +amqp://127.0.0.1:[1-9]\\d*"));
        assertThat(second.outputLines())
                .contains("messages from earlier runs replayed to the late joiner: 1768")
                .anyMatch(line -> line.startsWith("Reprise is running. User admin, password "));
    }

    @Test
    @Tag("campaign")
    void runsTwiceOnAnExistingServer() throws Exception {
        TestSchema schema = TestSchema.create();
        for (int runs = 0; runs < 2; runs++) {
            JavaProcess run = startOn(schema);

            assertThat(run.exitStatus())
                    .as(String.join("\n", run.outputLines()))
                    .isZero();
            assertQuiet(run.outputLines());
        }
        assertThat(DATA.resolve("existing/database")).doesNotExist();
        assertThat(schema.column("SHOW TABLES")).contains("log_entry");
    }

    @Test
    void databaseWithOtherDataIsRefused() throws Exception {
        TestSchema schema = TestSchema.create();
        schema.execute("CREATE TABLE invoice (id INT)");

        JavaProcess run = startOn(schema);

        assertThat(run.exitStatus()).isEqualTo(1);
        assertThat(run.outputLines()).singleElement().asString().contains("the demonstration did not create it");
        assertThat(schema.column("SHOW TABLES")).containsExactly("invoice");
    }

    private static JavaProcess startOn(TestSchema schema) throws IOException {
        return start(
                DATA.resolve("existing"),
                "-Drun.exit=true",
                "-Dreprise.db.url=" + schema.jdbcUrl(),
                "-Dreprise.db.password=" + schema.password());
    }

    private static void assertQuiet(List<String> output) {
        assertThat(output)
                .hasSizeLessThan(60)
                .contains("  received 1746 of 1746", "Demonstration: every count matches", "Stopped; the data is kept.")
                .anyMatch(line -> line.matches("late joiner: replayed or sent meanwhile +1767 +1767"));
        String hint = output.get(output.size() - 1);
        assertThat(Path.of(hint.replaceFirst(".*PATH=\"\\$PATH:(.*)\"", "$1"), "reprise"))
                .isExecutable();
    }

    /** A message that waits for a consumer would become a warning, so none may be left. */
    private static void assertEndsClean(List<String> output) {
        Matcher cli = Pattern.compile("REPRISE_URL=(\\S+)/reprise REPRISE_USER=admin REPRISE_PASSWORD=(\\S+)")
                .matcher(String.join("\n", output));
        assertThat(cli.find()).isTrue();
        RepriseClient client = new RepriseClient(URI.create(cli.group(1)), "admin", cli.group(2));
        List<ModelNode> queues =
                client.configure("GET", "queues?count=100", Map.of()).asList();

        assertThat(queues).isNotEmpty().allSatisfy(queue -> {
            Map<String, ModelNode> statistics =
                    client.statistics(queue.get("queueName").asString());
            assertThat(Objects.requireNonNull(statistics.get("totalMsgCount")).asLong())
                    .isZero();
            assertThat(Objects.requireNonNull(statistics.get("conditionSeverity"))
                            .asString())
                    .isIn("ok", "info");
            assertThat(statistics.getOrDefault("replayState", new ModelNode()).asString())
                    .isNotIn("initializing", "active", "pending-complete");
        });
    }

    /** The unit uses the default datasource and WildFly's default second-level cache. */
    private static void assertDeploysPlainPersistenceUnit(Path data, int managementPort) throws Exception {
        Path project = DATA.resolve("project");
        Files.createDirectories(project.resolve("target"));
        ShrinkWrap.create(WebArchive.class, "shop.war")
                .addAsResource(new StringAsset("""
                    <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                      <persistence-unit name="plain"/>
                    </persistence>
                    """), "META-INF/persistence.xml")
                .as(ZipExporter.class)
                .exportTo(project.resolve("target/shop.war").toFile());

        new PageShell(project)
                .run(ManualPage.named("testing.md")
                        .commands("deployments")
                        .replace("~/.local/share/reprise", "'" + data + "'"));

        await().atMost(Duration.ofMinutes(2))
                .until(() -> Files.exists(data.resolve("server/deployments/shop.war.deployed")));
        try (ServerManagement management = ServerManagement.connect(managementPort)) {
            assertThat(management.isDeployed("shop.war")).isTrue();
        }
    }

    private static void assertServesARemoteClient(List<String> output) throws Exception {
        Matcher server = Pattern.compile("(?s)REPRISE_PASSWORD=(\\S+).*remote JNDI (\\S+),")
                .matcher(String.join("\n", output));
        assertThat(server.find()).isTrue();
        assertThat(RemoteClient.CURRENT.run(server.group(2), "admin", server.group(1), RemoteProgram.TOPIC_ONLY))
                .containsExactly("topics: [wanted]");
    }

    private static void assertAcceptsUnescapedUrls(List<String> output) throws IOException {
        Matcher cli = Pattern.compile(":(\\d+)/reprise REPRISE_USER=admin REPRISE_PASSWORD=(\\S+)")
                .matcher(String.join("\n", output));
        assertThat(cli.find()).isTrue();
        String credentials = Base64.getEncoder().encodeToString(("admin:" + cli.group(2)).getBytes(UTF_8));
        String queues = "/SEMP/v2/config/msgVpns/default/queues";
        String[][] exchanges = {
            {"PUT /reprise" + queues + "/Bär%20a+%252F", "\"queueName\":\"Bär a+%2F\""},
            {"GET " + queues + "?where=maxBindCount>1,queueName==Bär+*%25*", "\"queueName\":\"Bär a+%2F\""},
            {"PUT " + queues + "/B%C3%A4r%20a+%252F/subscriptions/t;v=2%3F%2F>", "\"t;v=2?/>\""},
            {"PUT " + queues + "/B%E4r", "invalid UTF-8"},
            {"GET /reprise/rest/consume?subject=/B%E4r", "UTF-8"},
            {"GET /reprise/rest/subscribe?subject=/a&vpn=%C3%A4%2541", "'ä%41'"},
            {"GET " + queues + "?where=queueName==*%20a%2B%252F", "\"queueName\":\"Bär a+%2F\""},
            {"GET " + queues + "?where=100%", " 400 "}
        };
        SoftAssertions softly = new SoftAssertions();
        for (String[] exchange : exchanges) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(cli.group(1)))) {
                String body = exchange[0].startsWith("PUT")
                        ? "Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}"
                        : "\r\n";
                socket.getOutputStream()
                        .write((exchange[0] + " HTTP/1.0\r\nHost: localhost\r\nAuthorization: Basic " + credentials
                                        + "\r\n" + body)
                                .getBytes(UTF_8));
                softly.assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                        .as(exchange[0])
                        .contains(exchange[1]);
            }
        }
        softly.assertAll();
    }

    static void assertDemonstration(List<String> output) {
        assertThat(output)
                .contains("Demonstration: every count matches", "Stopped; the data is kept.")
                .filteredOn(line -> line.startsWith("earthquakes-all "))
                .hasSize(1_707);
        assertThat(output)
                .filteredOn(line -> line.startsWith("earthquakes-strong "))
                .hasSize(39)
                .allMatch(line -> line.contains("/earthquake/strong "));
        assertThat(output)
                .filteredOn(line -> line.startsWith("earthquakes-late "))
                .as("the first five replayed, and the live one")
                .hasSize(6)
                .last()
                .asString()
                .startsWith("earthquakes-late   1768 ");
        assertThat(output)
                .anyMatch(line -> line.matches("late joiner: replayed or sent meanwhile +1767 +1767"))
                .anyMatch(line -> line.matches("replayed to the corrected queue +39 +39"))
                .anyMatch(line -> line.matches("rows in the recovered table +1707 +1707"))
                .anyMatch(line -> line.matches("posted after the outage +39 +39"))
                .contains(
                        "  /Stocks/NYSE/IBM  SNAPSHOT Feb 1 2010: 127.16",
                        "  /Stocks/NYSE/IBM  UPDATE Mar 1 2010: 125.55",
                        "  /Stocks/NASDAQ/AMZN  DELETED")
                .anyMatch(line -> line.matches("snapshots received by a late subscriber +5 +5"))
                .anyMatch(line -> line.matches("shares with a retained last price +5 +5"));
    }

    private static void interrupt(JavaProcess run) throws Exception {
        List<ProcessHandle> children = children(run);
        assertThat(children).hasSize(2).allMatch(ProcessHandle::isAlive);

        new ProcessBuilder(
                        "kill",
                        ignoresInterrupts(run) ? "-TERM" : "-INT",
                        Long.toString(run.handle().pid()))
                .start()
                .waitFor();

        run.exitStatus();
        assertThat(run.outputLines())
                .containsSubsequence("Stopping the server …", "Stopping the database …", "Stopped; the data is kept.");
        assertThat(children).noneMatch(ProcessHandle::isAlive);
    }

    @Test
    void busyPortFailsWithOneLineAndLeavesNoProcess() throws Exception {
        try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            JavaProcess run = start(DATA.resolve("busy"), "-Drun.http.port=" + occupied.getLocalPort());

            assertThat(run.exitStatus()).isEqualTo(1);
            assertThat(run.outputLines())
                    .contains("Reprise can't run: The step \"start the server\" failed: Port " + occupied.getLocalPort()
                            + " for HTTP is in use by another program:" + " stop that one, or choose another port")
                    .noneMatch(line -> line.startsWith("\tat "));
            assertThat(children(run)).noneMatch(ProcessHandle::isAlive);
        }
    }

    @Test
    void brokenDataFolderFailsWithOneLine() throws Exception {
        Files.createDirectories(DATA.resolve("broken").resolve("database").resolve("data"));

        JavaProcess run = start(DATA.resolve("broken"));

        assertThat(run.exitStatus()).isEqualTo(1);
        assertThat(run.outputLines())
                .filteredOn(line -> line.startsWith("Reprise can't run: "))
                .singleElement()
                .asString()
                .contains("is broken", DATA.resolve("broken").toString());
    }

    @Test
    void invalidOptionFailsWithOneLine() throws Exception {
        JavaProcess run = start(DATA.resolve("option"), "-Drun.db.port=x");

        assertThat(run.exitStatus()).isEqualTo(1);
        assertThat(run.outputLines())
                .containsExactly("Reprise can't run: -Drun.db.port=x: it must be a number from 0 to 65535");
    }

    /** Returns whether the process ignores SIGINT, as it does when a shell has started the tests in the background. */
    private static boolean ignoresInterrupts(JavaProcess run) throws IOException {
        String mask = Files.readAllLines(
                        Path.of("/proc", Long.toString(run.handle().pid()), "status"))
                .stream()
                .filter(line -> line.startsWith("SigIgn:"))
                .map(line -> line.substring("SigIgn:".length()).trim())
                .findFirst()
                .orElseThrow();
        return (Long.parseUnsignedLong(mask, 16) & 1L << SIGINT - 1) != 0;
    }

    /** Starts the demonstration in a new process. It uses free ports unless an option sets them. */
    static JavaProcess start(Path data, String... options) throws IOException {
        List<String> jvmOptions = new ArrayList<>(List.of(
                "-Xmx256m",
                "-Dreprise.wildfly.home=" + System.getProperty("reprise.wildfly.home"),
                "-Dreprise.ear=" + System.getProperty("reprise.ear"),
                "-Drun.jvm.args=-Xms512m " + System.getProperty("test.server.jit.args", ""),
                "-Drun.data=" + data,
                "-Drun.http.port=" + FreePort.any(),
                "-Drun.amqp.port=0",
                "-Drun.mqtt.port=0"));
        jvmOptions.addAll(List.of(options));
        return JavaProcess.start(jvmOptions, RunReprise.class, List.of());
    }

    private static List<ProcessHandle> children(JavaProcess run) {
        return run.handle().descendants().toList();
    }
}
