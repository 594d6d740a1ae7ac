package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.collection.PackedMap;
import java.util.Optional;

/**
 * The failed messages whose redelivery delay is running. Unlike the {@link DelaySchedule}, it leaves out scheduled messages, and keeps
 * those that are reserved for a removal that may still be refused. Guarded by the {@code DispatchMonitor}.
 */
public final class DelayedRetries {
    private final PackedMap ids = new PackedMap();
    private final Runnable onEmpty;

    public DelayedRetries(Runnable onEmpty) {
        this.onEmpty = onEmpty;
    }

    public void add(long msgId) {
        ids.put(msgId, 0);
    }

    public boolean remove(long msgId) {
        boolean removed = !isEmpty() && ids.remove(msgId);
        if (removed && isEmpty()) {
            onEmpty.run();
        }
        return removed;
    }

    public int size() {
        return ids.size();
    }

    public boolean isEmpty() {
        return ids.isEmpty();
    }

    public Optional<Long> oldest() {
        return ids.firstKey();
    }
}
