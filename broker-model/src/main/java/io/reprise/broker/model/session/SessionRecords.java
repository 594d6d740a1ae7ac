package io.reprise.broker.model.session;

import java.util.List;
import java.util.Map;

/**
 * Reads the committed session records of a VPN; {@link io.reprise.broker.model.publish.WorkUnit#change} writes them. Thread-safe, and
 * served from memory.
 */
public interface SessionRecords {
    /** Session ids in ascending order. */
    List<String> ids();

    /** A copy of a session's records by key; empty if there is no such session. */
    Map<String, byte[]> of(String sessionId);

    /** Whether any other session has a record with this key. */
    boolean existsElsewhere(String sessionId, String key);
}
