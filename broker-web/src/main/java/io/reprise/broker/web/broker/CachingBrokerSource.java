package io.reprise.broker.web.broker;

import io.reprise.broker.model.spi.BrokerSpi;
import org.jspecify.annotations.Nullable;

/** Repeats another source's answer for up to a second. A broker that has stopped meanwhile refuses calls itself. Thread-safe. */
public final class CachingBrokerSource implements BrokerSource {
    private static final long MAX_AGE_NANOS = 1_000_000_000;

    private final BrokerSource source;
    private volatile @Nullable Found last;

    private record Found(BrokerSpi broker, long nanos) {}

    public CachingBrokerSource(BrokerSource source) {
        this.source = source;
    }

    @Override
    public BrokerSpi broker() {
        Found found = last;
        if (found == null || System.nanoTime() - found.nanos() > MAX_AGE_NANOS) {
            found = new Found(source.broker(), System.nanoTime());
            last = found;
        }
        return found.broker();
    }
}
