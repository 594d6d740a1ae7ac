package io.reprise.broker.engine.state;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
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
    private final NavigableMap<String, Map<String, byte[]>> sessions = new ConcurrentSkipListMap<>();

    void apply(SessionChange change) {
        byte[] value = change.value();
        if (value != null) {
            sessions.computeIfAbsent(change.sessionId(), id -> new ConcurrentHashMap<>(2))
                    .put(change.key(), value);
            return;
        }
        Map<String, byte[]> records = sessions.get(change.sessionId());
        if (records != null) {
            records.remove(change.key());
            if (records.isEmpty() || change.key().isEmpty()) {
                sessions.remove(change.sessionId());
            }
        }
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
        return List.copyOf(sessions.keySet());
    }

    @Override
    public Map<String, byte[]> of(String sessionId) {
        return new TreeMap<>(sessions.getOrDefault(sessionId, Map.of()));
    }

    @Override
    public boolean existsElsewhere(String sessionId, String key) {
        return sessions.entrySet().stream()
                .anyMatch(session ->
                        session.getValue().containsKey(key) && !session.getKey().equals(sessionId));
    }
}
