package io.reprise.broker.engine.deliver.remote;

import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.engine.deliver.SessionTurns;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Shares an endpoint's messages among the remote sessions that have credit. A message in a client's buffer cannot be taken back, so the
 * first session to wake must not take a whole burst. Each takes its round-robin share in one go, which needs no thread switch per message.
 * Guarded by the {@code DispatchMonitor}.
 */
public final class RemoteTurns implements SessionTurns {
    /** Bounds the work per message. With more sessions than this, the shares are less even. */
    private static final int MAX_COMPARED = 64;

    /** In the order of their turns, which changes only at the end of a burst: when the endpoint has no message left to take. */
    private final Map<EngineSession, Share> shares = new LinkedHashMap<>(2);

    /** The sessions that have taken messages of this burst, by position. */
    private final NavigableMap<Long, EngineSession> served = new TreeMap<>();

    private long nextPosition;

    private record Share(long position, long messages) {}

    @Override
    public void join(EngineSession session) {
        shares.computeIfAbsent(session, joined -> new Share(nextPosition++, 0));
    }

    @Override
    public void leave(EngineSession session) {
        Share share = shares.remove(session);
        if (share != null) {
            served.remove(share.position());
        }
    }

    @Override
    public boolean isEmpty() {
        return shares.isEmpty();
    }

    @Override
    public boolean isContested() {
        return shares.size() > 1;
    }

    @Override
    public void taken(EngineSession session, boolean lastMessage) {
        Share share = shares.get(session);
        if (share != null) {
            shares.put(session, new Share(share.position(), share.messages() + 1));
            served.put(share.position(), session);
        }
        if (lastMessage) {
            endBurst();
        }
    }

    /** The sessions that got most go to the back, so that the next burst continues the round. */
    private void endBurst() {
        long most = served.values().stream()
                .mapToLong(session -> shareOf(session).messages())
                .max()
                .orElse(0);
        served.forEach((position, session) -> {
            if (shareOf(session).messages() == most) {
                shares.remove(session);
                join(session);
            } else {
                shares.put(session, new Share(position, 0));
            }
        });
        served.clear();
    }

    private Share shareOf(EngineSession session) {
        return Objects.requireNonNull(shares.get(session));
    }

    /**
     * Whether all available messages are due to other sessions. That is never so for a session that has acknowledged everything, so a
     * stalled session cannot keep messages from an idle one.
     */
    @Override
    public boolean mustYield(EngineSession session, long available, Predicate<EngineSession> mayTake) {
        Share own = shares.get(session);
        if (own == null || session.flow().inFlight() == 0) {
            return false;
        }
        long load = load(session, own);
        if (available > (load + 1) * shares.size()) {
            return false;
        }
        long due = 0;
        int earlierTurn = 1;
        Iterator<Map.Entry<EngineSession, Share>> others = shares.entrySet().iterator();
        for (int compared = 0; compared < MAX_COMPARED && due < available && others.hasNext(); compared++) {
            Map.Entry<EngineSession, Share> other = others.next();
            if (other.getKey() == session) {
                earlierTurn = 0;
            } else if (mayTake.test(other.getKey())) {
                due += Math.max(0, load + earlierTurn - load(other.getKey(), other.getValue()));
            }
        }
        return due > 0 && due >= available;
    }

    /** Returns how many messages of this burst the session still has. */
    private static long load(EngineSession session, Share share) {
        return Math.min(share.messages(), session.flow().inFlight());
    }
}
