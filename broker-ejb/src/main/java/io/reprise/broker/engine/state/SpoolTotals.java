package io.reprise.broker.engine.state;

import io.reprise.broker.model.replay.ReplayState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A VPN's totals of the messages on all endpoints, except backlogs that a replay has set aside, and its counts of
 * replays. Each endpoint updates them. They are invalid during recovery, and are recounted at its end. Used only by the
 * committer thread.
 */
final class SpoolTotals {
    private long messages;
    private long bytes;
    private long reservedBytes;
    private Map<ReplayState, Integer> replays = Map.of();
    private final Set<EndpointState> readingLog = new HashSet<>();
    /** The endpoints that changed since {@link #takeChanged}, without duplicates. */
    private List<EndpointState> changed = new ArrayList<>();

    /** Registers a changed endpoint. Each endpoint calls this only once until its summary is taken. */
    void markChanged(EndpointState endpoint) {
        changed.add(endpoint);
    }

    List<EndpointState> changed() {
        return changed;
    }

    /** Returns the endpoints that changed since the last call. */
    List<EndpointState> takeChanged() {
        if (changed.isEmpty()) {
            return List.of();
        }
        List<EndpointState> taken = changed;
        changed = new ArrayList<>();
        return taken;
    }

    void addMessages(long count) {
        messages += count;
    }

    void addBytes(long count) {
        bytes += count;
    }

    void addReservedBytes(long count) {
        reservedBytes += count;
    }

    /** Records a change in the state of an endpoint's replay. */
    void moveReplay(ReplayState from, ReplayState to) {
        if (from != to) {
            Map<ReplayState, Integer> counts = new EnumMap<>(ReplayState.class);
            counts.putAll(replays);
            count(counts, from, -1);
            count(counts, to, 1);
            replays = Collections.unmodifiableMap(counts);
        }
    }

    /** Records whether an endpoint's replay still reads the log. */
    void trackReader(EndpointState endpoint) {
        if (endpoint.replay().readsLog()) {
            readingLog.add(endpoint);
        } else {
            readingLog.remove(endpoint);
        }
    }

    Collection<EndpointState> readingLog() {
        return readingLog;
    }

    private static void count(Map<ReplayState, Integer> counts, ReplayState state, int change) {
        if (state != ReplayState.NONE) {
            counts.merge(state, change, (before, delta) -> before + delta == 0 ? null : before + delta);
        }
    }

    void subtract(EndpointState deleted) {
        readingLog.remove(deleted);
        messages -= deleted.spooledMessages();
        bytes -= deleted.sizeBytes() + deleted.postponedBytes();
        reservedBytes -= deleted.reservedBytes();
        moveReplay(deleted.replay().state(), ReplayState.NONE);
    }

    void recount(Collection<EndpointState> endpoints) {
        messages = 0;
        bytes = 0;
        reservedBytes = 0;
        replays = Map.of();
        readingLog.clear();
        for (EndpointState endpoint : endpoints) {
            trackReader(endpoint);
            messages += endpoint.spooledMessages();
            bytes += endpoint.sizeBytes() + endpoint.postponedBytes();
            reservedBytes += endpoint.reservedBytes();
            moveReplay(ReplayState.NONE, endpoint.replay().state());
        }
    }

    /** Returns an immutable count of the endpoints in each replay state, except {@code NONE}. */
    Map<ReplayState, Integer> replays() {
        return replays;
    }

    long messages() {
        return messages;
    }

    long bytes() {
        return bytes;
    }

    long reservedBytes() {
        return reservedBytes;
    }
}
