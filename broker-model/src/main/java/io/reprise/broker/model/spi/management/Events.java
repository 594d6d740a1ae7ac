package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.logging.SafeLogger;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts and logs events. There is one per broker: {@code broker.shared(Events.class, Events::new)}. Thread-safe. A
 * VPN's commit thread must not call it, because writing to the server log can block.
 */
public final class Events {
    private static final System.Logger LOG = SafeLogger.of(Events.class);

    private final Map<Key, LongAdder> counts = new ConcurrentHashMap<>();

    private record Key(EventCode code, String vpn) {}

    /** Adds occurrences to the event's counter, and logs one line. */
    public void record(EventCode code, String vpn, long occurrences, String detail) {
        counts.computeIfAbsent(new Key(code, vpn), key -> new LongAdder()).add(occurrences);
        LOG.log(System.Logger.Level.INFO, "[event {0}] VPN ''{1}'': {2}", code.slug(), vpn, detail);
    }

    /** Returns the number of occurrences since the broker started. */
    public long count(EventCode code, String vpn) {
        LongAdder count = counts.get(new Key(code, vpn));
        return count == null ? 0 : count.sum();
    }
}
