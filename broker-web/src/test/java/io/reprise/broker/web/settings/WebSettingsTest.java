package io.reprise.broker.web.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeType;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

    @Test
    void documentIsCurrent() {
        MarkdownTable table = new MarkdownTable("Property", "Allowed", "Default", "Meaning");
        for (Attribute<?> setting : WebSettings.ALL.all()) {
            boolean list = setting.type() instanceof AttributeType.Text;
            table.row(
                    "`" + setting.name() + "`",
                    list ? "a comma-separated list" : setting.allowed(),
                    list ? "empty" : "`" + setting.defaultValue() + "`",
                    setting.text());
        }

        CheckedInDocument.named("reference/system-properties.md").assertSectionEquals("HTTP", table);
    }
}
