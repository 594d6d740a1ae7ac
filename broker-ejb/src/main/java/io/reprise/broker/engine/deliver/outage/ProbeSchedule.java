package io.reprise.broker.engine.deliver.outage;

import io.reprise.broker.engine.deliver.EndpointAccess;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineSession;
import java.time.Duration;

/**
 * When a paused bean gets its next <em>probe</em>: a single message, to see whether it works again. It lasts for one pause. Guarded by the dispatch monitor.
 */
final class ProbeSchedule {
    static final long NEVER = Long.MAX_VALUE;

    /** A probe that has run this long, and for an interval, no longer holds up the next one. */
    private static final long STALLED_MILLIS = 30_000;

    private sealed interface State {}

    private record NoProbeYet() implements State {}

    private record Choosing(EngineSession session, State ifNoMessage) implements State {}

    private record Probed(EngineDelivery probe, long stalledMillis) implements State {}

    private final EndpointAccess endpoint;
    private final Runnable onDue;
    private State state = new NoProbeYet();
    private long intervalEndMillis;
    private int earlyProbes;

    ProbeSchedule(EndpointAccess endpoint, Runnable onDue) {
        this.endpoint = endpoint;
        this.onDue = onDue;
    }

    void waitUntil(long millis) {
        intervalEndMillis = millis;
        if (!awaitsOperator()) {
            setTimer(millis);
        }
    }

    /** A timer can fire just before the wall clock reaches its time, and is then set again. */
    private void setTimer(long dueMillis) {
        long delayMillis = dueMillis - nowMillis();
        if (delayMillis > 0) {
            endpoint.context().timer().schedule(delayMillis, () -> {
                setTimer(dueMillis);
                onDue.run();
            });
        }
    }

    boolean awaitsOperator() {
        return intervalEndMillis == NEVER;
    }

    void addEarlyProbe() {
        earlyProbes++;
    }

    int earlyProbes() {
        return earlyProbes;
    }

    long waitEndMillis() {
        return earlyProbes > 0 ? Math.min(intervalEndMillis, nowMillis()) : intervalEndMillis;
    }

    long nextProbeMillis() {
        return state instanceof Probed last && isRunning(last.probe())
                ? Math.max(waitEndMillis(), last.stalledMillis())
                : waitEndMillis();
    }

    private boolean isRunning(EngineDelivery probe) {
        return !probe.result().isJudged() && endpoint.deliveryOf(probe.msgId()) == probe;
    }

    boolean isDue() {
        return !(state instanceof Choosing) && nextProbeMillis() <= nowMillis();
    }

    boolean admits(EngineSession session) {
        return state instanceof Choosing choosing ? choosing.session() == session : isDue();
    }

    void beginChoosing(EngineSession session) {
        state = new Choosing(session, state);
    }

    void foundNoMessage() {
        if (state instanceof Choosing choosing) {
            state = choosing.ifNoMessage();
        }
    }

    void beginProbe(EngineDelivery probe, Duration interval) {
        probe.markProbe();
        earlyProbes = Math.max(0, earlyProbes - 1);
        state = new Probed(probe, nowMillis() + Math.max(STALLED_MILLIS, interval.toMillis()));
    }

    private long nowMillis() {
        return endpoint.context().clock().millis();
    }
}
