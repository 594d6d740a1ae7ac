package io.reprise.broker.engine.live;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/**
 * The topics whose newest message left the {@link History} most recently. They show whether an eviction concerns a returning subscriber,
 * even if the subject has been forgotten. Used only by the {@link LiveLoop}.
 */
final class EmptiedHistories {
    static final int MAX_TOPICS = 10_000;

    private final NavigableMap<Long, String> topics = new TreeMap<>();
    private final Map<String, Long> msgIds = new HashMap<>();
    private long unknownThroughMsgId;

    void add(String topic, long msgId) {
        Long previous = msgIds.put(topic, msgId);
        if (previous != null) {
            topics.remove(previous);
        }
        topics.put(msgId, topic);
        if (topics.size() > MAX_TOPICS) {
            Map.Entry<Long, String> oldest = topics.pollFirstEntry();
            msgIds.remove(oldest.getValue());
            markUnknown(oldest.getKey());
        }
    }

    /** Records that messages of any topic may be missing up to an id. */
    void markUnknown(long throughMsgId) {
        unknownThroughMsgId = Math.max(unknownThroughMsgId, throughMsgId);
    }

    boolean knowsAllAfter(long msgId) {
        return msgId >= unknownThroughMsgId;
    }

    /** Passes on up to {@code limit} topics with the ids of their newest messages, in id order. Returns whether more follow. */
    boolean forEachAfter(long msgId, int limit, ObjLongConsumer<String> action) {
        Iterator<Map.Entry<Long, String>> rest =
                topics.tailMap(msgId, false).entrySet().iterator();
        for (int i = 0; i < limit && rest.hasNext(); i++) {
            Map.Entry<Long, String> next = rest.next();
            action.accept(next.getValue(), next.getKey());
        }
        return rest.hasNext();
    }
}
