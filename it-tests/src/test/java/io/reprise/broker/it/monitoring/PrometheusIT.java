package io.reprise.broker.it.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.Installation;
import io.reprise.broker.it.setup.ShippedServer;
import io.reprise.broker.it.setup.UnpackedArchive;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.it.trace.ShippingBean;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code prometheus} on the PATH as docs/monitoring.md prints it, against a server that was installed with {@code --production}.
 * Its TLS listener is set up and renewed as docs/listeners.md prints it. Incidents that take ten minutes run on the test clock, in
 * {@code IncidentAlertsTest}.
 */
@Tag("system")
class PrometheusIT {
    private static final Duration WAIT = Duration.ofMinutes(3);
    private static final Path FILES = Path.of("..", "broker-ear", "src", "main", "monitoring");
    private static final ManualPage MONITORING = ManualPage.named("monitoring.md");
    private static final ManualPage LISTENERS = ManualPage.named("listeners.md");
    private static final String SCRAPER_PASSWORD = "a-Password-to-scrape-1";

    private final String address = "127.0.0.1:" + FreePort.any();

    @TempDir
    Path folder;

    @Test
    void alertsAndDashboardWorkOnARealPrometheus() throws Exception {
        createCertificate(20);
        try (EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
                ShippedServer server = ShippedServer.unpack()) {
            install(server, database);
            RepriseClient broker = Installation.client();
            broker.awaitReady(WAIT);
            PageShell.Running prometheus = startPrometheus();
            try (prometheus) {
                deployBean(broker);
                soon().untilAsserted(() -> assertThat(firing()).containsExactly("RepriseCertificateExpiring amqps"));
                assertThat(advice()).contains("certificate-expiring", "Its certificate expires at");

                createCertificate(90);
                runCli(LISTENERS.code("text", ":load"));
                soon().untilAsserted(() -> assertThat(firing()).isEmpty());
                assertThat(advice()).doesNotContain("certificate");

                broker.sendToQueue("replayed", "order");
                broker.startReplay("replayed", Map.of());
                soon().untilAsserted(() -> {
                    broker.sendToQueue("booked", "order");
                    assertDashboardHasData();
                });

                database.stop();
                soon().untilAsserted(() -> assertThat(firing()).contains("RepriseAlarm database-away"));
                assertThat(query("up == 1")).hasSize(1);
                assertThat(get("rules").toString())
                        .contains("\"health\":\"ok\"")
                        .doesNotContain("lastError");
            }
        }
    }

    private static ConditionFactory soon() {
        return await().atMost(WAIT).pollInterval(Duration.ofSeconds(2)).ignoreExceptionsInstanceOf(IOException.class);
    }

    /** The listener stays on the loopback address, and takes a free port. */
    private void install(ShippedServer server, EmbeddedMariaDb database) throws IOException, InterruptedException {
        TestSchema schema = new TestSchema(database.jdbcUrl(), database.user(), database.password());
        new UnpackedArchive(folder).install(server, schema, "--production").assertSuccess();
        server.addUser("prometheus", SCRAPER_PASSWORD, "reprise-monitor");
        server.start("");
        runCli(LISTENERS
                .code("text", "key-store=reprise:add")
                .replace("/etc/reprise", folder.toString())
                .replace("address:add(value=0.0.0.0)", "amqps.port:add(value=0)"));
    }

    private void createCertificate(int days) throws InterruptedException {
        new PageShell(folder)
                .withPrograms(Path.of(System.getProperty("java.home"), "bin"))
                .run("rm -f server.p12; keytool -genkeypair -keyalg EC -dname CN=test -keystore server.p12"
                        + " -storepass changeit -validity " + days);
    }

    private void runCli(String commands) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("commands.cli"), commands);
        new PageShell(folder)
                .withJBossCli()
                .run("jboss-cli.sh --connect --timeout=60000 --file=commands.cli --controller=127.0.0.1:"
                        + ShippedServer.MANAGEMENT_PORT);
    }

    private static String advice() throws IOException, InterruptedException {
        return Installation.get("SEMP/v2/monitor/msgVpns/default/advice?count=100")
                .body();
    }

    private static void deployBean(RepriseClient broker) {
        List.of("booked", "shipped", "replayed").forEach(queue -> broker.createQueue(queue, Map.of()));
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(
                    ShrinkWrap.create(WebArchive.class, "shipping.war").addClass(ShippingBean.class));
        }
    }

    private PageShell.Running startPrometheus() throws IOException {
        Files.copy(FILES.resolve("reprise-alerts.yml"), folder.resolve("reprise-alerts.yml"));
        Files.writeString(folder.resolve("reprise.password"), SCRAPER_PASSWORD);
        Files.writeString(
                folder.resolve("prometheus.yml"),
                MONITORING
                        .code("yaml", "scrape_configs")
                        .replace("localhost:8080", ShippedServer.HTTP_URI.getAuthority()));
        return new PageShell(folder)
                .start("exec " + MONITORING.code("text", "--config.file").replace("127.0.0.1:9090", address));
    }

    /** The panel of active alarms is rightly empty. */
    private void assertDashboardHasData() throws IOException {
        List<String> queries;
        try (JsonReader reader = Json.createReader(Files.newBufferedReader(FILES.resolve("reprise-dashboard.json")))) {
            queries = reader.readObject().getJsonArray("panels").getValuesAs(JsonObject.class).stream()
                    .flatMap(panel -> Stream.ofNullable(panel.getJsonArray("targets")))
                    .flatMap(targets -> targets.getValuesAs(JsonObject.class).stream())
                    .map(target -> target.getString("expr").replace("$__rate_interval", "1m"))
                    .map(expression -> expression.replaceAll("\\$(vpn|endpoint)", ".*"))
                    .toList();
        }
        assertThat(queries).hasSizeGreaterThan(30);
        for (String expression : queries) {
            assertThat(query("(" + expression + ") >= 0").isEmpty())
                    .as("no data for %s", expression)
                    .isEqualTo(expression.contains("(reprise_alarms{"));
        }
    }

    private List<String> firing() throws IOException {
        return query("ALERTS{alertstate='firing'}").stream()
                .map(alert -> alert.getJsonObject("metric"))
                .map(labels -> labels.getString("alertname") + " " + labels.getString("alarm", "")
                        + labels.getString("listener", ""))
                .toList();
    }

    private List<JsonObject> query(String expression) throws IOException {
        return get("query?query=" + URLEncoder.encode(expression, UTF_8))
                .getJsonArray("result")
                .getValuesAs(JsonObject.class);
    }

    private JsonObject get(String path) throws IOException {
        URI uri = URI.create("http://" + address + "/api/v1/" + path);
        try (JsonReader reader = Json.createReader(uri.toURL().openStream())) {
            return reader.readObject().getJsonObject("data");
        }
    }
}
