package io.reprise.broker.engine.deliver;

import java.util.HashSet;
import java.util.Set;

/**
 * After a crash, runs the last allowed attempt of a message that may have caused it while no other in-process session
 * of the endpoint has a message. Otherwise another message that crashes the server could use up that attempt. The rule
 * is dropped the first time that waiting for the other sessions times out, so that a session that holds its messages
 * delays the endpoint only once. Guarded by the {@link DispatchMonitor}.
 */
final class SoloAttempts {
    private static final long LIMIT_MILLIS = 10_000;

    private final Claims claims;
    private final Set<Long> pending = new HashSet<>(0);
    private boolean timedOut;
    private long latestTimer;

    SoloAttempts(Claims claims) {
        this.claims = claims;
    }

    /** Whether a session may keep the delivery that it has just read. If not, the other sessions are drained first. */
    boolean admits(EngineDelivery delivery, DispatchMonitor monitor) {
        if (!delivery.policy().requiresSoloAttempt(delivery)
                || delivery.session().isRemote()
                || timedOut) {
            return true;
        }
        boolean first = pending.isEmpty();
        pending.add(delivery.msgId());
        boolean alone = !blocks(delivery.session());
        if (first || alone) {
            long timer = ++latestTimer;
            monitor.context().timer().schedule(LIMIT_MILLIS, () -> monitor.changeAndWakeAll(() -> timeOut(timer)));
        }
        return alone;
    }

    boolean blocks(EngineSession session) {
        return !pending.isEmpty()
                && !session.isRemote()
                && claims.anySessionMatches(other -> other != session && !other.isRemote());
    }

    void forget(long msgId) {

        if (pending.remove(msgId)) {
            claims.wakeAll();
        }
    }

    private void timeOut(long timer) {
        if (timer == latestTimer && !pending.isEmpty()) {
            timedOut = true;
            pending.clear();
        }
    }
}
