package io.reprise.broker.web.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.web.HttpServer;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the series of the shipped alert rules and dashboard exist, with Prometheus's {@code promtool}, which must be on the PATH. */
@Tag("system")
class MonitoringFilesTest {
    private static final Path FILES = Path.of("..", "broker-ear", "src", "main", "monitoring");
    private static final Path RULES = FILES.resolve("reprise-alerts.yml");

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    @TempDir
    Path directory;

    @Test
    void everyDashboardQueryAndEverySeriesOfTheRulesHasData() throws Exception {
        List<String> queries = dashboardQueries();
        assertThat(queries).hasSizeGreaterThan(20);
        String rules = Files.readString(RULES);
        queries.addAll(Set.copyOf(matches("(reprise_\\w+)", rules)));
        // PrometheusIT has a bean, a replay and a TLS listener, and IncidentAlertsTest a rejected send.
        queries.removeIf(
                query -> query.matches(
                        ".*reprise_(bean_|endpoint_replay_|endpoint_postponed_|wire_certificate_|messages_rejected_by_reason).*"));
        server.vpn()
                .createReplayLog(
                        "all", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        Map<String, String> before = scrape();
        fillTheQueueAndDeliver();

        assertThat(promtool(expectData(queries, before, scrape()))).contains("SUCCESS");
    }

    private void fillTheQueueAndDeliver() {
        server.queue().change(Map.of("maxMsgSpoolUsage", 1));
        server.as("client").post("rest/v1/default/TOPIC/t", "x".repeat(950_000));
        String consumers = "rest/v1/default/QUEUE/q/consumers";
        String id = server.as("client").json("POST", consumers, "{}").json().getString("consumerId");
        server.as("client").json("POST", consumers + "/" + id + "/messages", "{'max':1,'wait':'PT20S'}");
        await().untilAsserted(() -> assertThat(scrape())
                .containsEntry("reprise_alarms{alarm=\"endpoint-filling\",vpn=\"default\"}", "1.0")
                .anySatisfy((series, value) -> assertThat(series).contains("nearly-full")));
    }

    /** Returns the queries of all panels and variables, as Grafana sends them by default. */
    private static List<String> dashboardQueries() throws IOException {
        JsonObject dashboard;
        try (JsonReader reader = Json.createReader(Files.newBufferedReader(FILES.resolve("reprise-dashboard.json")))) {
            dashboard = reader.readObject();
        }
        List<String> queries = new ArrayList<>();
        for (JsonObject panel : dashboard.getJsonArray("panels").getValuesAs(JsonObject.class)) {
            if (!panel.getString("type").equals("row")) {
                panel.getJsonArray("targets")
                        .getValuesAs(JsonObject.class)
                        .forEach(target -> queries.add(target.getString("expr")));
            }
        }
        for (JsonObject variable :
                dashboard.getJsonObject("templating").getJsonArray("list").getValuesAs(JsonObject.class)) {
            if (variable.getString("type").equals("query")) {
                queries.add(variable.getString("query")
                        .replaceAll("label_values\\((.*), (\\w+)\\)", "count by ($2) ($1) unless on ($2) vector(0)"));
            }
        }
        queries.replaceAll(query -> query.replace("$__rate_interval", "5m").replaceAll("\\$(vpn|endpoint)", ".*"));
        return queries;
    }

    private Map<String, String> scrape() {
        return server.as("monitor")
                .get("metrics")
                .text()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.lastIndexOf(' ')),
                        line -> line.substring(line.lastIndexOf(' ') + 1)));
    }

    /** Returns a promtool test in which each query must yield a number from two scrapes a minute apart. */
    private static String expectData(List<String> queries, Map<String, String> before, Map<String, String> after) {
        JsonArrayBuilder input = Json.createArrayBuilder();
        after.forEach((series, value) -> input.add(Json.createObjectBuilder()
                .add("series", series)
                .add("values", before.getOrDefault(series, "_") + " " + value)));
        JsonArrayBuilder expectations = Json.createArrayBuilder();
        queries.forEach(query -> expectations.add(Json.createObjectBuilder(Map.of(
                "expr",
                "count((" + query + ") >= 0) > bool 0",
                "eval_time",
                "1m",
                "exp_samples",
                List.of(Map.of("labels", "{}", "value", 1))))));
        JsonArrayBuilder tests = Json.createArrayBuilder()
                .add(Json.createObjectBuilder()
                        .add("interval", "1m")
                        .add("input_series", input)
                        .add("promql_expr_test", expectations));
        return Json.createObjectBuilder().add("tests", tests).build().toString();
    }

    private String promtool(String cases) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("cases.yml"), cases);
        Process process = new ProcessBuilder("promtool", "test", "rules", file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s", output).isZero();
        return output;
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
