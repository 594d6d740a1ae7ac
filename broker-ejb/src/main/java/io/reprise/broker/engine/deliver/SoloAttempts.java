package io.reprise.broker.engine.deliver;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * After a crash, runs the last allowed attempt of a message that may have caused it while no other in-process session
 * of the endpoint has a message. Otherwise another message that crashes the server could use up that attempt. The rule
 * is dropped the first time that waiting for the other sessions times out, so that a session that holds its messages
 * delays the endpoint only once. Guarded by the {@link DispatchMonitor}.
 */
final class SoloAttempts {
    private static final long LIMIT_MILLIS = 10_000;

    private final Claims claims;

    /** By message id: whether its attempt is still the last, because the limit can be raised. */
    private final Map<Long, BooleanSupplier> pending = new HashMap<>(0);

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
        EngineFlow flow = delivery.session().flow();
        int attempt = delivery.deliveryCount();
        pending.put(delivery.msgId(), () -> flow.policy().isExhausted(attempt));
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

    void reconfigured() {
        pending.values().removeIf(isLast -> !isLast.getAsBoolean());
    }

    void forget(long msgId) {

        if (pending.remove(msgId) != null) {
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
