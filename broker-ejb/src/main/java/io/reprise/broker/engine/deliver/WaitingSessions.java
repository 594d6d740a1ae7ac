package io.reprise.broker.engine.deliver;

import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sessions that wait for a message, in arrival order, and those that were signalled but have not polled yet.
 * Guarded by the {@link DispatchMonitor}.
 */
final class WaitingSessions {
    private final NavigableMap<Long, EngineSession> waiting = new TreeMap<>();
    private final Set<EngineSession> signalled = new HashSet<>();

    private long lastPosition;

    /** See {@link ConsumerProgress#caughtUp}. */
    boolean caughtUp;

    /** One session's position among the waiting ones. */
    static final class Place {
        private long position;

        /** Whether the session has got no message since it took this position. */
        private boolean unserved;
    }

    /** A remote session keeps its place until it gets a message, because each receive that times out interrupts its wait. */
    void add(EngineSession session) {
        signalled.remove(session);
        Place place = session.place();
        boolean keepsPlace = session.takesTurns() && session.flow().scan() == null
                ? place.unserved
                : waiting.containsKey(place.position);
        if (!keepsPlace) {
            waiting.remove(place.position);
            place.position = ++lastPosition;
            place.unserved = true;
        }
        waiting.put(place.position, session);
    }

    void served(EngineSession session) {
        session.place().unserved = false;
    }

    /** Clears the signal of a session that is now polling. */
    void clearSignal(EngineSession session) {
        signalled.remove(session);
    }

    /** Removes a session. The caller must pass any signal that it had on to the next session. */
    void remove(EngineSession session) {
        signalled.remove(session);
        waiting.remove(session.place().position);
    }

    void removeAll(EngineFlow flow) {
        waiting.values().removeIf(session -> session.flow() == flow);
        signalled.removeIf(session -> session.flow() == flow);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    int idleCount() {
        return waiting.size() + signalled.size();
    }

    /**
     * Moves the first waiting session that meets the condition to the signalled set, and returns it; null if there is
     * none. The caller must signal it.
     */
    @Nullable
    EngineSession signalFirst(Predicate<EngineSession> condition) {
        for (Iterator<EngineSession> sessions = waiting.values().iterator(); sessions.hasNext(); ) {
            EngineSession session = sessions.next();
            if (condition.test(session)) {
                sessions.remove();
                signalled.add(session);
                return session;
            }
        }
        return null;
    }

    /** Moves all waiting sessions to the signalled set, and returns them. The caller must signal them. */
    List<EngineSession> signalAll() {
        List<EngineSession> sessions = List.copyOf(waiting.values());
        waiting.clear();
        signalled.addAll(sessions);
        return sessions;
    }
}
