package io.reprise.broker.engine.live;

import io.reprise.broker.engine.match.SubscriptionTrie;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells the unfinished {@link Scan}s about changes to their subjects. Used only by the {@link LiveLoop}. */
final class Scans {
    private final Map<Long, Scan> byId = new HashMap<>();
    private final Map<Scan, Long> ids = new HashMap<>();
    private SubscriptionTrie filters = SubscriptionTrie.EMPTY;
    private long lastId;
    private long lastChangeNo;

    long lastChangeNo() {
        return lastChangeNo;
    }

    /** Selects a scan's next page, and keeps the scan informed until its last one. */
    void selectPage(Scan scan, LiveLimits limits, long nowMillis) {
        scan.selectPage(limits, nowMillis);
        if (scan.isFinished()) {
            remove(scan);
        } else {
            add(scan);
        }
    }

    void add(Scan scan) {
        if (!ids.containsKey(scan)) {
            ids.put(scan, ++lastId);
            byId.put(lastId, scan);
            scan.filters().forEach(filter -> filters = filters.with(lastId, filter));
        }
    }

    void remove(@Nullable Scan scan) {
        Long id = ids.remove(scan);
        if (scan != null && id != null) {
            byId.remove(id);
            scan.filters().forEach(filter -> filters = filters.without(id, filter));
        }
    }

    /** Must be called before a new message changes a subject. */
    void beforeChange(Subject subject, LiveLimits limits, long nowMillis) {
        forEach(subject.topic, SubjectScan.class, scan -> scan.beforeChange(subject, limits, nowMillis));
        subject.changeNo = ++lastChangeNo;
    }

    /** Reports a message that has left the history, or has not entered it. */
    void evicted(String topic, long msgId, boolean isNewest) {
        forEach(topic, HistoryScan.class, scan -> scan.evicted(msgId, isNewest));
    }

    private <T extends Scan> void forEach(String topic, Class<T> type, Consumer<T> action) {
        if (!byId.isEmpty()) {
            filters.matchInclusions(topic).forEach(id -> {
                Scan scan = byId.get(id);
                if (type.isInstance(scan)) {
                    action.accept(type.cast(scan));
                }
            });
        }
    }
}
