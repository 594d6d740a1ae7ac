package io.reprise.broker.engine.deliver;

import java.util.function.Predicate;

/** Shares an endpoint's messages among the remote sessions that have credit. Requires the {@link DispatchMonitor}. */
public interface SessionTurns {
    void join(EngineSession session);

    void leave(EngineSession session);

    boolean isEmpty();

    /** Whether several sessions take turns. */
    boolean isContested();

    /** @param lastMessage whether the endpoint has no message left to take */
    void taken(EngineSession session, boolean lastMessage);

    /** Whether all available messages are due to other sessions that may take them. */
    boolean mustYield(EngineSession session, long available, Predicate<EngineSession> mayTake);
}
