package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.spi.BrokerSpi;
import java.util.Map;

/** Reads the database server's settings, for a support request. Thread-safe. */
public interface DatabaseSettings {
    static DatabaseSettings of(BrokerSpi broker) {
        return broker.shared(DatabaseSettings.class, () -> {
            throw new IllegalStateException("The broker has no engine");
        });
    }

    /** Returns variables by name, none of which holds a secret. Blocks, and throws a {@code BrokerException} during an outage. */
    Map<String, String> read();
}
