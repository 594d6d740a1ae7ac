package io.reprise.broker.engine.configuration;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeType;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the engine's settings are declared once, and validated together when they are read. */
class ConfigurationTest {
    @Test
    void unsetValuesAreTheDeclaredDefaults() {
        Configuration configuration = Configuration.read(new Properties());

        for (Attribute<?> key : EngineKeys.ALL.all()) {
            assertThat(configuration.values().get(key)).isEqualTo(key.defaultValue());
        }
        assertThat(EngineSettings.defaults("n").publishTimeout()).isEqualTo(Duration.ofSeconds(30));
        assertThat(DatabaseOptions.defaults().ownerSilence()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void propertiesAreMappedToSettingsInTheirUnits() {
        Configuration configuration = Configuration.read(Map.ofEntries(
                entry("reprise.engine.publishTimeout", "1500"),
                entry("reprise.engine.intakeSize", " 2048 "),
                entry("reprise.engine.cacheSize", "3"),
                entry("reprise.engine.checkpointInterval", "50"),
                entry("reprise.engine.maintenanceInterval", "700"),
                entry("reprise.engine.leastMarkAge", "2"),
                entry("reprise.engine.forcedMarkAge", "9"),
                entry("reprise.engine.promotionSize", "4096"),
                entry("reprise.engine.replayLogWait", "300"),
                entry("reprise.engine.snapshotFlushInterval", "400"),
                entry("reprise.engine.liveOwnerWait", "0"),
                entry("reprise.engine.ownerSilence", "4"),
                entry("reprise.engine.answerTimeout", "9000"),
                entry("reprise.engine.maxPublisherIds", "77"),
                entry("reprise.engine.memoryBudget", "48"),
                entry("reprise.engine.backlogMemory", "49"),
                entry("reprise.engine.maxFailurePause", "11"),
                entry("reprise.engine.stuckDeliveryAge", "1200"),
                entry("reprise.engine.pollWait", "Never"),
                entry("reprise.engine.idleTransaction", "6")));

        assertThat(EngineSettings.from(configuration, "n"))
                .isEqualTo(new EngineSettings(
                        "n",
                        Duration.ofMillis(1_500),
                        2_048,
                        4_096,
                        3 << 20,
                        Duration.ofMillis(50),
                        Duration.ofMillis(700),
                        Duration.ofMillis(2),
                        Duration.ofMillis(9),
                        Duration.ofMillis(300),
                        Duration.ofMillis(400),
                        77,
                        48 << 20,
                        49 << 20,
                        Duration.ofMillis(11),
                        Duration.ofMillis(1_200),
                        PollWait.NEVER,
                        Duration.ofSeconds(2)));
        assertThat(DatabaseOptions.from(configuration))
                .isEqualTo(new DatabaseOptions(
                        Duration.ZERO, Duration.ofSeconds(4), Duration.ofSeconds(9), Duration.ofSeconds(6)));
    }

    @Test
    void reportsAllProblemsTogetherWithValueAndAllowedRange() {
        Map<String, String> wrong = Map.of(
                "reprise.engine.publishTimeout", "soon",
                "reprise.engine.intakeSize", "1",
                "reprise.engine.cachesize", "5",
                "reprise.engine.ownerSilence", "10");

        assertThatThrownBy(() -> Configuration.read(wrong))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_PARAMETER))
                .hasMessageContaining("reprise.engine.publishTimeout = 'soon'; allowed: 1–600000 ms")
                .hasMessageContaining("reprise.engine.intakeSize = 1; allowed: 1024–1048576 KiB")
                .hasMessageContaining("reprise.engine.cachesize = '5'; allowed: only attributes")
                .hasMessageNotContaining("ownerSilence");
    }

    @Test
    void acceptsRangeBoundsAndRejectsValuesBeyondThem() {
        for (Attribute<?> key : EngineKeys.ALL.all()) {
            if (!(key.type() instanceof AttributeType.Whole range)) {
                continue;
            }
            for (long value : new long[] {range.min(), range.max()}) {
                assertThat(Configuration.read(Map.of(key.name(), value))
                                .values()
                                .get(key))
                        .isEqualTo(value);
            }
            for (long value : new long[] {range.min() - 1, range.max() + 1}) {
                assertThatThrownBy(() -> Configuration.read(Map.of(key.name(), value)))
                        .hasMessageContaining(key.name() + " = " + value);
            }
        }
    }

    @Test
    void refusesAnUnknownNameAndQuotesIt() {
        assertThatThrownBy(() -> Configuration.read(Map.of("reprise.engine.dutyInterval", "700")))
                .hasMessageContaining("reprise.engine.dutyInterval = '700'; allowed: only attributes")
                .hasMessageNotContaining("Did you mean");
    }

    @Test
    void ignoresUnrelatedProperties() {
        assertThat(Configuration.read(Map.of("reprise.db.url", "x", "java.version", "17"))
                        .number(EngineKeys.BACKGROUND_TASK_INTERVAL))
                .isEqualTo(1_000);
    }

    @Test
    void readsFreeTextAndValidatesEnumeratedText() {
        Configuration set = Configuration.read(Map.of(
                "reprise.engine.definitionsFile", " /etc/reprise.json ", "reprise.engine.definitionsConflict", "fail"));

        assertThat(set.text(EngineKeys.DEFINITIONS_FILE)).isEqualTo("/etc/reprise.json");
        assertThat(set.text(EngineKeys.DEFINITIONS_CONFLICT)).isEqualTo("fail");
        assertThat(Configuration.defaults().text(EngineKeys.DEFINITIONS_FILE)).isEmpty();
        assertThat(Configuration.defaults().text(EngineKeys.DEFINITIONS_CONFLICT))
                .isEqualTo("keep");
        assertThatThrownBy(() -> Configuration.read(Map.of("reprise.engine.definitionsConflict", "win")))
                .hasMessageContaining("reprise.engine.definitionsConflict = 'win'; allowed: fail, replace, keep");
    }

    @Test
    void aMistypedHoldIsRefusedInsteadOfClosingTheWayBack() {
        assertThat(UpgradeKeys.holdsLevel(Map.of())).isFalse();
        assertThat(UpgradeKeys.holdsLevel(Map.of("reprise.upgrade.hold", " TRUE ")))
                .isTrue();
        assertThatThrownBy(() -> UpgradeKeys.holdsLevel(Map.of("reprise.upgrade.hold", "yes")))
                .hasMessageContaining("allowed: true, false");
        assertThatThrownBy(() -> UpgradeKeys.holdsLevel(Map.of("reprise.upgrade.held", "true")))
                .hasMessageContaining("reprise.upgrade.held");
    }

    @Test
    void documentIsCurrent() {
        MarkdownTable table = new MarkdownTable("Property", "Allowed", "Default", "Meaning");
        for (Attribute<?> key : Stream.of(EngineKeys.ALL, UpgradeKeys.ALL)
                .flatMap(keys -> keys.all().stream())
                .toList()) {
            table.row("`" + key.name() + "`", key.allowed(), "`" + defaultOf(key) + "`", key.text());
        }

        MarkdownTable common = table.take(
                "reprise.engine.backlogMemory",
                "reprise.engine.memoryBudget",
                "reprise.engine.definitionsFile",
                "reprise.engine.definitionsConflict",
                "reprise.engine.publishTimeout",
                "reprise.engine.stuckDeliveryAge",
                "reprise.engine.maxFailurePause",
                "reprise.engine.pollWait",
                "reprise.engine.maxPublisherIds",
                "reprise.upgrade.hold");

        CheckedInDocument page = CheckedInDocument.named("reference/system-properties.md");
        page.assertSectionEquals("Engine", common);
        page.assertSectionEquals("Tuning the engine", "Few installations need to change these.\n\n" + table);
    }

    private static <T> Object defaultOf(Attribute<T> key) {
        return key.write(key.defaultValue());
    }
}
