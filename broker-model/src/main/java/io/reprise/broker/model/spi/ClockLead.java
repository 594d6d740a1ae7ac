package io.reprise.broker.model.spi;

import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * How far the time of messages is ahead of real time. It is zero unless a test has advanced the clock of a broker in test mode.
 * Thread-safe.
 */
public record ClockLead(LongSupplier millis) {
    private static final ClockLead NONE = new ClockLead(() -> 0);

    public static ClockLead of(BrokerSpi broker) {
        return broker.shared(ClockLead.class, () -> NONE);
    }

    /** Returns the clock for times that are compared with those of messages, such as the start of a replay. */
    public InstantSource addTo(InstantSource realTime) {
        return () -> realTime.instant().plusMillis(millis.getAsLong());
    }
}
