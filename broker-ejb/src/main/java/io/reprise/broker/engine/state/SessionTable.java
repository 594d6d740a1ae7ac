package io.reprise.broker.engine.state;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.session.EndedQueue;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.session.SessionRecords;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The records of all client sessions. Only the commit thread writes; any thread reads. Changes carry absolute values,
 * so applying later commits to a newer checkpoint row gives the same result [LOG.md L15].
 */
public final class SessionTable implements SessionRecords {
    /** The session in which the engine keeps the pauses of beans. It is not listed, and no client id can contain U+0000 [MQTT-1.5.4-2]. */
    public static final String BEAN_PAUSES = "pauses\0beans";

    private final NavigableMap<String, Map<String, byte[]>> sessions = new ConcurrentSkipListMap<>();

    /** The number of sessions that have each key. */
    private final Map<String, Integer> holders = new ConcurrentHashMap<>();

    void apply(SessionChange change) {
        byte[] value = change.value();
        if (value != null) {
            var records = sessions.computeIfAbsent(change.sessionId(), id -> new ConcurrentHashMap<>(2));
            if (records.put(change.key(), value) == null) {
                holders.merge(change.key(), 1, Integer::sum);
            }
            return;
        }
        Map<String, byte[]> records = sessions.get(change.sessionId());
        if (records != null) {
            if (records.remove(change.key()) != null) {
                release(change.key());
            }
            if (records.isEmpty() || change.key().isEmpty()) {
                sessions.remove(change.sessionId());
                records.keySet().forEach(this::release);
            }
        }
    }

    private void release(String key) {
        holders.computeIfPresent(key, (unused, count) -> count == 1 ? null : count - 1);
    }

    /** Returns an empty array if the session does not exist. */
    byte[] serialize(String sessionId) {
        WireWriter out = new WireWriter(128);
        sessions.getOrDefault(sessionId, Map.of())
                .forEach((key, value) -> out.writeString(key).writeBytes(value));
        return out.toByteArray();
    }

    void load(String sessionId, byte[] content) {
        WireReader in = new WireReader(content);
        while (in.hasMore()) {
            apply(new SessionChange(sessionId, in.readString(), in.readBytes()));
        }
    }

    @Override
    public List<String> ids() {
        return sessions.keySet().stream()
                .filter(id -> !id.equals(BEAN_PAUSES) && !id.startsWith(EndedQueue.ID_PREFIX))
                .toList();
    }

    @Override
    public List<String> endedQueues() {
        return sessions.tailMap(EndedQueue.ID_PREFIX).keySet().stream()
                .takeWhile(id -> id.startsWith(EndedQueue.ID_PREFIX))
                .limit(MAX_ENDED_QUEUES)
                .map(id -> id.substring(EndedQueue.ID_PREFIX.length()))
                .toList();
    }

    @Override
    public Map<String, byte[]> of(String sessionId) {
        return new TreeMap<>(sessions.getOrDefault(sessionId, Map.of()));
    }

    /** Returns whether any session has a record with this key. */
    public boolean exists(String key) {
        return holders.containsKey(key);
    }

    @Override
    public boolean existsElsewhere(String sessionId, String key) {
        boolean own = sessions.getOrDefault(sessionId, Map.of()).containsKey(key);
        return holders.getOrDefault(key, 0) > (own ? 1 : 0);
    }
}
