package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DevelopmentOptionsTest {
    private final Properties properties = new Properties();

    @RepriseArquillianTest(definitions = {"queues.json", "log.json"})
    abstract static class Application {}

    @BeforeEach
    void setValidOptions() {
        properties.setProperty("reprise.dev.archive", "shop.war");
        properties.setProperty("reprise.dev.port", "8080");
        properties.setProperty("reprise.dev.test", Application.class.getName());
    }

    @Test
    void definitionsComeFromTheTestClassWhichNeedsNoDatasource() {
        DevelopmentOptions options = DevelopmentOptions.of(properties);

        assertThat(options.definitions()).containsExactly("queues.json", "log.json");
        assertThat(options.datasource()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "reprise.dev.test, '', @RepriseArquillianTest",
        "reprise.dev.test, shop.RenamedIT, @RepriseArquillianTest",
        "reprise.dev.test, java.lang.String, @RepriseArquillianTest",
        "reprise.dev.port, 65536, 0 to 65535",
        "reprise.dev.port, http, 0 to 65535"
    })
    void invalidOptionIsRefusedWithTheAllowedValues(String name, String value, String allowed) {
        properties.setProperty(name, value);

        assertThatThrownBy(() -> DevelopmentOptions.of(properties))
                .hasMessageContainingAll(name, "'" + value + "'", allowed);
    }
}
