package io.reprise.broker.engine.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps scrapes as Prometheus would, and lets {@code promtool} evaluate the shipped rules on them. Not thread-safe. */
final class Recording {
    static final Duration INTERVAL = Duration.ofSeconds(15);

    /** The labels that tell alerts apart, in the order in which they are written here. */
    private static final String IDENTITY = "\"alertname\", \"alarm\", \"condition\", \"endpoint\", \"listener\"";

    private final Set<String> usedMetrics;
    private final Map<String, Map<Integer, String>> series = new TreeMap<>();
    private final List<Map<String, Object>> expectations = new ArrayList<>();
    private final List<String> ruleFiles = new ArrayList<>();
    private int scrapes;

    Recording() {
        usedMetrics = Set.copyOf(AlertRulesFileTest.matches("(reprise_\\w+)", AlertRulesFileTest.rules()));
        ruleFiles.add(AlertRulesFileTest.RULES.toAbsolutePath().toString());
    }

    void addRules(Path file) {
        ruleFiles.add(file.toString());
    }

    /** @param text null if the server did not answer */
    void add(String instance, @Nullable String text) {
        String target = "job=\"reprise\",instance=\"" + instance + "\"";
        put("up{" + target + "}", text == null ? "0" : "1");
        Stream.ofNullable(text)
                .flatMap(String::lines)
                .map(line -> line.contains("{") ? line.replace("} ", ",} ") : line.replaceFirst(" ", "{} "))
                .filter(line -> line.contains("{") && usedMetrics.contains(line.substring(0, line.indexOf('{'))))
                .forEach(line -> put(
                        line.substring(0, line.lastIndexOf('}')) + target + "}",
                        line.substring(line.lastIndexOf(' ') + 1)));
    }

    private void put(String name, String value) {
        series.computeIfAbsent(name, first -> new HashMap<>()).put(scrapes, value);
    }

    /** Ends the present scrape of all servers. */
    void next() {
        scrapes++;
    }

    /** Expects exactly these alerts to fire at the last scrape. Each is its name, followed by the alarm, condition and endpoint that it has. */
    void expectFiring(String... alerts) {
        expect("ALERTS{alertstate=\"firing\"}", alerts);
    }

    /** Expects exactly these alerts to have fired in the given time before the last scrape. */
    void expectFiredWithin(Duration time, String... alerts) {
        expect("count_over_time(ALERTS{alertstate=\"firing\"}[" + time.toSeconds() + "s])", alerts);
    }

    void expectQuietSoFar() {
        expectFiredWithin(INTERVAL.multipliedBy(scrapes));
    }

    /** Expects that many alerts of a name to fire at the last scrape. */
    void expectCount(String alertName, int count) {
        expectSamples(
                "count(ALERTS{alertstate=\"firing\", alertname=\"" + alertName + "\"})",
                List.of(Map.of("labels", "{}", "value", count)));
    }

    private void expect(String selection, String... alerts) {
        String joined = "label_join(" + selection + ", \"alert\", \" \", " + IDENTITY + ")";
        String compact =
                "label_replace(" + joined + ", \"alert\", \"$1 $2 $3\", \"alert\", \"(\\\\S+) *(\\\\S*) *(\\\\S*) *\")";
        expectSamples(
                "group by (alert) (label_replace(" + compact + ", \"alert\", \"$1\", \"alert\", \"(.*?) *\"))",
                Stream.of(alerts)
                        .map(alert -> Map.<String, Object>of("labels", "{alert=\"" + alert + "\"}", "value", 1))
                        .toList());
    }

    private void expectSamples(String query, List<Map<String, Object>> samples) {
        String time = INTERVAL.multipliedBy(scrapes - 1).toSeconds() + "s";
        expectations.add(Map.of("expr", query, "eval_time", time, "exp_samples", samples));
    }

    /** Fails unless all expectations hold. */
    void verify(Path directory) throws IOException, InterruptedException {
        assertThat(expectations).isNotEmpty();
        JsonArrayBuilder input = Json.createArrayBuilder();
        series.forEach((name, values) ->
                input.add(Json.createObjectBuilder().add("series", name).add("values", format(values))));
        String interval = INTERVAL.toSeconds() + "s";
        String test = Json.createObjectBuilder()
                .add("rule_files", Json.createArrayBuilder(ruleFiles))
                .add("evaluation_interval", interval)
                .add(
                        "tests",
                        Json.createArrayBuilder()
                                .add(Json.createObjectBuilder()
                                        .add("interval", interval)
                                        .add("input_series", input)
                                        .add("promql_expr_test", Json.createArrayBuilder(expectations))))
                .build()
                .toString();
        Path file = Files.writeString(directory.resolve("recording.yml"), test);
        Process promtool = new ProcessBuilder("promtool", "test", "rules", file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(promtool.getInputStream().readAllBytes(), UTF_8);
        assertThat(promtool.waitFor())
                .as("%s", output.replaceAll("expr: \".*\", ", ""))
                .isZero();
    }

    /** Prometheus marks a series as stale at the first scrape that lacks it. */
    private String format(Map<Integer, String> values) {
        return Stream.iterate(0, index -> index < scrapes, index -> index + 1)
                .map(index -> values.getOrDefault(index, values.containsKey(index - 1) ? "stale" : "_"))
                .collect(Collectors.joining(" "));
    }
}
