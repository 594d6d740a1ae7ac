package io.reprise.broker.engine.configuration;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import java.time.Duration;
import java.util.Map;

/** The values of {@link EngineKeys}, read once at start. */
public record Configuration(AttributeValues values) {
    public static Configuration defaults() {
        return read(Map.of());
    }

    /** Reads the {@code reprise.engine.*} properties, or throws an exception that names all problems. */
    public static Configuration read(Map<?, ?> properties) {
        return new Configuration(EngineKeys.ALL.readProperties("reprise.engine.", properties));
    }

    public long number(Attribute<Long> key) {
        return values.get(key);
    }

    public String text(Attribute<String> key) {
        return values.get(key);
    }

    public Duration millis(Attribute<Long> key) {
        return Duration.ofMillis(number(key));
    }

    public Duration seconds(Attribute<Long> key) {
        return Duration.ofSeconds(number(key));
    }
}
