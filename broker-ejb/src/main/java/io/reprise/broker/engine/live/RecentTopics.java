package io.reprise.broker.engine.live;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/**
 * The topics that most recently lost something, each with the id of its last loss. They show whether a loss concerns a returning subscriber,
 * even if the subject has been forgotten. Used only by the {@link LiveLoop}.
 */
final class RecentTopics {
    static final int MAX_TOPICS = 10_000;

    private final NavigableMap<Long, String> topics = new TreeMap<>();
    private final Map<String, Long> ids = new HashMap<>();
    private long unknownThroughId;

    void add(String topic, long id) {
        Long previous = ids.put(topic, id);
        if (previous != null) {
            topics.remove(previous);
        }
        topics.put(id, topic);
        if (topics.size() > MAX_TOPICS) {
            Map.Entry<Long, String> oldest = topics.pollFirstEntry();
            ids.remove(oldest.getValue());
            markUnknown(oldest.getKey());
        }
    }

    /** Records that any topic may have had a loss up to an id. */
    void markUnknown(long throughId) {
        unknownThroughId = Math.max(unknownThroughId, throughId);
    }

    boolean knowsAllAfter(long id) {
        return id >= unknownThroughId;
    }

    /** Passes on up to {@code limit} topics with their ids, in id order. Returns whether more follow. */
    boolean forEachAfter(long id, int limit, ObjLongConsumer<String> action) {
        Iterator<Map.Entry<Long, String>> rest =
                topics.tailMap(id, false).entrySet().iterator();
        for (int i = 0; i < limit && rest.hasNext(); i++) {
            Map.Entry<Long, String> next = rest.next();
            action.accept(next.getValue(), next.getKey());
        }
        return rest.hasNext();
    }
}
