package io.reprise.broker.ra.wire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the listeners' buffers, within the broker's memory budget. When the limit is reached, the slowest connection
 * is closed, so that one client cannot starve the others. The slowest is the one that has held the most bytes for the
 * longest. Thread-safe.
 */
final class BufferBudget {
    private final long limitBytes;
    private final Map<WireConnection, Long> bytesByConnection = new HashMap<>();
    private long totalBytes;

    BufferBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /**
     * Reserves bytes for a connection, closing slower ones if necessary. Returns false, and reserves nothing, if there
     * is no room and this connection is the slowest or exceeds the limit by itself.
     */
    boolean reserve(WireConnection connection, long bytes) {
        List<WireConnection> evicted = new ArrayList<>(0);
        boolean reserved = true;
        synchronized (this) {
            add(connection, bytes);
            while (reserved && totalBytes > limitBytes) {
                WireConnection slowest = bytesByConnection.getOrDefault(connection, 0L) > limitBytes
                        ? connection
                        : Collections.max(
                                bytesByConnection.keySet(), Comparator.comparingDouble(WireConnection::slowness));
                reserved = !slowest.equals(connection);
                release(slowest, reserved ? Long.MAX_VALUE : bytes);
                if (reserved) {
                    evicted.add(slowest);
                }
            }
        }
        evicted.forEach(slowest -> slowest.execute(slowest::disconnectOverBudget));
        return reserved;
    }

    /** Releases at most what the connection holds. */
    synchronized void release(WireConnection connection, long bytes) {
        add(connection, -Math.min(bytes, bytesByConnection.getOrDefault(connection, 0L)));
    }

    private void add(WireConnection connection, long bytes) {
        totalBytes += bytes;
        if (bytesByConnection.merge(connection, bytes, Long::sum) == 0) {
            bytesByConnection.remove(connection);
        }
    }
}
