package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.spi.wire.ListenerView;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WireSettingsTest {
    @Test
    void listenersAreOffUntilEnabledAndThenOnLoopback() {
        assertThat(WireSettings.read(Map.of("other", "x")).listeners()).isEmpty();
        assertThat(WireSettings.read(Map.of("reprise.wire.amqp.enabled", " TRUE "))
                        .listeners())
                .extracting(ListenerView::uri)
                .containsExactly(URI.create("amqp://127.0.0.1:5672"));
    }

    @Test
    void plainTextBeyondLoopbackMustBeAllowedExplicitly() {
        Map<String, String> properties =
                new HashMap<>(Map.of("reprise.wire.mqtt.enabled", "true", "reprise.wire.address", "0.0.0.0"));
        assertThatThrownBy(() -> WireSettings.read(properties)).hasMessageContaining("reprise.wire.allowPlainText");

        properties.put("reprise.wire.allowPlainText", "true");

        assertThat(WireSettings.read(properties).listeners()).hasSize(1);
    }

    @Test
    void tlsNeedsAContext() {
        assertThatThrownBy(() -> WireSettings.read(Map.of("reprise.wire.amqps.enabled", "true")))
                .hasMessageContaining("reprise.wire.sslContext");
    }

    @Test
    void reportsEveryInvalidSetting() {
        Map<String, String> wrong = Map.of(
                "reprise.wire.amqp.port", "70000", "reprise.wire.maxLinks", "many", "reprise.wire.amqp.enable", "true");

        assertThatThrownBy(() -> WireSettings.read(wrong))
                .hasMessageContainingAll(wrong.keySet().toArray(String[]::new));
    }

    @Test
    void theReferencePageMatchesTheDeclarations() {
        MarkdownTable table = new MarkdownTable("Property", "Allowed", "Default", "Meaning");
        MarkdownTable ports = new MarkdownTable("Opens a listener", "Its port", "Default port");
        List<Attribute<?>> others = new ArrayList<>(WireKeys.ALL.all());
        for (WireKeys.Port port : WireKeys.PORTS) {
            ports.row(
                    "`" + port.enabled().name() + "=true`",
                    "`" + port.number().name() + "`",
                    port.number().defaultValue().toString());
            others.removeAll(List.of(port.enabled(), port.number()));
        }
        others.forEach(key -> table.row(
                "`" + key.name() + "`",
                key.allowed(),
                key.defaultValue().equals("") ? "empty" : "`" + key.defaultValue() + "`",
                key.text()));

        CheckedInDocument.named("reference/system-properties.md").assertSectionEquals("Listeners", """
                %s
                `amqps`, `mqtts`, `wss` and `cores` use TLS. WildFly's port offset is added to each port, and 0 picks a free one.

                %s""".formatted(
                        ports,
                        table.withLast(
                                "Tuning the listeners",
                                "reprise.wire.loginTimeout",
                                "reprise.wire.maxLoginSize",
                                "reprise.wire.idleTimeout",
                                "reprise.wire.maxLinks",
                                "reprise.wire.maxUnconfirmed",
                                "reprise.wire.bufferSize",
                                "reprise.wire.amqp.maxFrameSize",
                                "reprise.wire.mqtt.maxKeepAlive")));
    }
}
