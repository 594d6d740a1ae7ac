package io.reprise.broker.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemPropertiesTest {
    private static final Pattern NAME = Pattern.compile("(?:`|\\$\\{|system-property=)(reprise\\.[\\w.]+)");

    private final Properties properties = new Properties();

    @Test
    void everyPropertyOfTheReferenceAndTheScriptsIsDeclared() throws IOException {
        try (Stream<Path> scripts = Files.list(Path.of("../broker-ear/src/main/server"))) {
            for (Path file : Stream.concat(scripts, Stream.of(Path.of("../docs/reference/system-properties.md")))
                    .toList()) {
                NAME.matcher(Files.readString(file)).results().forEach(found -> properties.put(found.group(1), ""));
            }
        }

        assertThat(properties).containsKeys("reprise.overlapXa", "reprise.db.url");
        assertThat(SystemProperties.unknownIn(properties))
                .as("missing from SystemProperties")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "reprise.outageException,reprise.outageExceptions",
        "reprise.sharedDatasource,reprise.sharedDataSource",
        "Reprise.overlapXA,reprise.overlapXa",
        "reprise.cacheSize,reprise.engine.cacheSize"
    })
    void anUnknownNameGetsTheNearestOne(String typed, String meant) {
        SystemProperties.addMembers(List.of("reprise.engine.cacheSize"));
        properties.putAll(Map.of(typed, "", meant, "", "java.version", ""));

        assertThat(SystemProperties.unknownIn(properties)).containsExactly(typed);
        assertThat(SystemProperties.suggestionFor(typed)).isEqualTo(" Did you mean '" + meant + "'?");
    }

    @Test
    void theReportHasEverySettingAndNoSecret() {
        Stream.of("db.url", "db.password", "db.uri", "login.clientSecret")
                .forEach(name -> properties.put("reprise." + name, "hush"));
        Map<String, String> settings = Map.of("reprise.outageExceptions", "none", "reprise.login.audience", "mq");
        properties.putAll(settings);

        assertThat(SystemProperties.report(properties))
                .containsAllEntriesOf(settings)
                .containsKey("reprise.db.uri")
                .doesNotContainValue("hush");
    }
}
