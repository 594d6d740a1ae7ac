package io.reprise.broker.web.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebSettingsTest {
    @Test
    void configuredValueOverridesTheDefault() {
        assertThat(WebSettings.read(Map.of("reprise.engine.cacheSize", "1")).maxConnections())
                .isEqualTo(10_000);
        assertThat(WebSettings.read(Map.of("reprise.web.maxConnections", " 7 ")).maxConnections())
                .isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "1000001", "many", ""})
    void refusesANumberOutOfRange(String value) {
        assertThatThrownBy(() -> WebSettings.read(Map.of("reprise.web.maxConnections", value)))
                .isInstanceOf(BrokerException.class)
                .hasMessageContainingAll("reprise.web.maxConnections = ", value, "allowed: 1–1000000");
    }

    @Test
    void rejectsAnUnknownProperty() {
        assertThatThrownBy(() -> WebSettings.read(Map.of("reprise.web.maxConections", "7")))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining("reprise.web.maxConections");
    }

    @ParameterizedTest
    @MethodSource("settings")
    void everyNumericSettingIsDocumented(Attribute<?> setting) throws IOException {
        String documents = Files.readString(Path.of("../docs/live-http.md"))
                + Files.readString(Path.of("../docs/http-messaging.md"));

        assertThat(documents)
                .contains(
                        "| `" + setting.name() + "` | " + setting.allowed() + " | `" + setting.defaultValue() + "` |");
    }

    static Stream<Attribute<?>> settings() {
        return WebSettings.ALL.all().stream().filter(setting -> setting.type() instanceof AttributeType.Whole);
    }
}
