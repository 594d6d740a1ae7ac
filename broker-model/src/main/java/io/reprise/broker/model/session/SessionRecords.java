package io.reprise.broker.model.session;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import java.util.List;
import java.util.Map;

/**
 * Reads the committed session records of a VPN; {@link io.reprise.broker.model.publish.WorkUnit#change} writes them. Thread-safe, and
 * served from memory.
 */
public interface SessionRecords {
    int MAX_ENDED_QUEUES = 1_000;

    /** Returns the session ids in ascending order. */
    @Forwarded(QUERY)
    List<String> ids();

    /** Returns a copy of a session's records by key; empty if there is no such session. */
    @Forwarded(QUERY)
    Map<String, byte[]> of(String sessionId);

    /** Returns the names of up to {@value #MAX_ENDED_QUEUES} queues that have an {@link EndedQueue} record. */
    @Forwarded(QUERY)
    List<String> endedQueues();

    /** Returns whether any other session has a record with this key. */
    @Forwarded(QUERY)
    boolean existsElsewhere(String sessionId, String key);
}
