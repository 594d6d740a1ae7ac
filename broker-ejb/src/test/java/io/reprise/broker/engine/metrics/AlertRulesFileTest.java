package io.reprise.broker.engine.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.Severity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the text of the shipped alert rules, and generates those for the alarms. */
class AlertRulesFileTest {
    static final Path RULES = Path.of("..", "broker-ear", "src", "main", "monitoring", "reprise-alerts.yml");

    private static final String LAST_WRITTEN_LINE = "generated from the broker's list of alarms.\n";

    @Test
    void eachAlarmHasItsRule() {
        String rules = rules();
        String written = rules.substring(0, rules.indexOf(LAST_WRITTEN_LINE) + LAST_WRITTEN_LINE.length());
        String alarms = Stream.of(AlarmCode.values())
                .filter(code -> code.severity() != Severity.INFO)
                .map(AlertRulesFileTest::rule)
                .collect(Collectors.joining());

        CheckedInDocument.named("../broker-ear/src/main/monitoring/reprise-alerts.yml")
                .assertContentEquals(written + "  - name: reprise-alarms\n    interval: 15s\n    rules:\n"
                        + (alarms + ruleForLaterReleases()).indent(6));
    }

    /** A rolling upgrade raises its alarm by design, so that one alerts only when it seems forgotten. */
    private static String rule(AlarmCode code) {
        return """
                - alert: RepriseAlarm
                  expr: max by (job, vpn) (reprise_alarms{alarm="%1$s"}) > 0
                  for: %2$s
                  labels: {alarm: %1$s, severity: %3$s}
                  annotations:
                    summary: 'VPN {{ $labels.vpn }} has the alarm %1$s. %4$s'
                    description: 'Run `reprise status` for the detail. %5$s'
                    manual: docs/reference/events.md#alarms
                """.formatted(
                        code.slug(),
                        code == AlarmCode.UPGRADE_UNFINISHED ? "1d" : "1m",
                        code.severity().slug(),
                        code.text().replace("'", "''"),
                        code.whatToDo().replace("'", "''"));
    }

    private static String ruleForLaterReleases() {
        return """
                # The alarms of later releases.
                - alert: RepriseAlarm
                  expr: >-
                    max by (job, vpn, alarm) (reprise_alarms{alarm!~"%s"}) > 0
                    and on (job, vpn) reprise_alarms_by_severity{severity=~"warning|critical"} > 0
                  for: 1m
                  labels: {severity: warning}
                  annotations:
                    summary: 'VPN {{ $labels.vpn }} has the alarm {{ $labels.alarm }}, which is newer than these rules.'
                    description: 'Run `reprise status` for its severity and remedy, and update the rules.'
                    manual: docs/reference/events.md#alarms
                """.formatted(Stream.of(AlarmCode.values()).map(AlarmCode::slug).collect(Collectors.joining("|")));
    }

    @Test
    void eachAlertIsInTheManualAndSaysWhatToDo() throws IOException {
        String rules = rules();
        List<String> alerts = matches("- alert: (\\w+)", rules);

        assertThat(Files.readString(Path.of("..", "docs", "monitoring.md"))).contains(alerts);
        assertThat(List.of("summary", "description", "manual"))
                .allSatisfy(name ->
                        assertThat(matches("\n +" + name + ": (.+)", rules)).hasSameSizeAs(alerts));
        for (String link : matches("\n +manual: (.+)", rules)) {
            String page = Files.readString(Path.of("..", link.substring(0, link.indexOf('#'))));
            assertThat(matches("\n#+ (.+)", page))
                    .map(heading -> heading.toLowerCase(Locale.ROOT).replace(' ', '-'))
                    .contains(link.substring(link.indexOf('#') + 1));
        }
    }

    static String rules() {
        try {
            return Files.readString(RULES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
