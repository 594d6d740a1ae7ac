package io.reprise.broker.ra.wire;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the memory that connections hold. When it runs out, the connection that holds the most is closed, so one client
 * cannot starve the others. Thread-safe.
 */
final class BufferBudget {
    private final long limitBytes;
    private final Map<WireConnection, Long> held = new HashMap<>();
    private long totalBytes;

    BufferBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Returns false, and reserves nothing, if there is no room and the caller would be the largest holder. */
    boolean reserve(WireConnection connection, long bytes) {
        WireConnection largest;
        synchronized (this) {
            add(connection, bytes);
            if (totalBytes <= limitBytes) {
                return true;
            }
            largest = Collections.max(held.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            if (largest.equals(connection)) {
                release(connection, bytes);
                return false;
            }
            release(largest, Long.MAX_VALUE);
        }
        largest.execute(largest::disconnectOverBudget);
        return true;
    }

    /** Releases at most what the connection holds. */
    synchronized void release(WireConnection connection, long bytes) {
        add(connection, -Math.min(bytes, held.getOrDefault(connection, 0L)));
    }

    private void add(WireConnection connection, long bytes) {
        totalBytes += bytes;
        if (held.merge(connection, bytes, Long::sum) == 0) {
            held.remove(connection);
        }
    }
}
