package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.spi.BrokerSpi;
import java.time.Duration;

/**
 * The two times that limit the broker's rates, as one server sees them (docs/operations.md).
 *
 * @param flush what a commit takes beyond its round trip, including the binary log and synchronous replication
 */
public record DatabaseLatency(Duration roundTrip, Duration flush) {
    /** Thread-safe. */
    public interface Probe {
        static Probe of(BrokerSpi broker) {
            return broker.shared(Probe.class, () -> {
                throw new IllegalStateException("The broker has no engine");
            });
        }

        /** Blocks, and throws a {@code BrokerException} if the database is stalled or does not accept commits. */
        DatabaseLatency measure();
    }
}
