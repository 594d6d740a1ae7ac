package io.reprise.broker.model.spi;

/** Distinguishes a slow start of this server's engine from one that is held up. Get it from {@link BrokerSpi#shared}. Thread-safe. */
@FunctionalInterface
public interface StartProgress {
    static StartProgress of(BrokerSpi broker) {
        return broker.shared(StartProgress.class, () -> () -> false);
    }

    /**
     * Returns whether the engine is in its first attempt to migrate the schema, open a VPN or apply the definitions file. A repeated attempt
     * is no progress, and the database's time-outs end one that hangs. Does not block.
     */
    boolean isAdvancing();
}
