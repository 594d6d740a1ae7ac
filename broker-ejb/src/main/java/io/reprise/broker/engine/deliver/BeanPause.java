package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.model.management.ConsumerPause;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether one flow of a bean is paused, and when it gets its next <em>probe</em>: a single message, to see whether it works again. Its
 * {@link OutageRule} begins and ends the pause. Guarded by the {@link DispatchMonitor}.
 */
final class BeanPause {
    private static final long NEVER = Long.MAX_VALUE;

    /** A probe that has run this long, and for an interval, no longer holds up the next one. */
    private static final long STALLED_PROBE_MILLIS = 30_000;

    private final DispatchMonitor monitor;
    private final OutageRule rule;
    private volatile @Nullable StoredPause pause;

    /** The bean's oldest pause when one of its flows was unbound, until this one succeeds or resumes. */
    private volatile @Nullable StoredPause inherited;

    private long nextProbeMillis;
    private @Nullable EngineSession choosing;
    private @Nullable EngineDelivery probe;
    private long probeStalledMillis;

    /** The probes that need not wait for the interval. */
    private int earlyProbes;

    /** Deliveries with a lower token began before the end of the latest pause. */
    private long resumedToken;

    BeanPause(DispatchMonitor monitor, OutageRule rule) {
        this.monitor = monitor;
        this.rule = rule;
    }

    /** Begins the pause, or continues it for another interval. */
    void pauseForInterval(String cause, boolean outage) {
        Duration interval = rule.policy.intervalAfter(outage);
        long sinceMillis = current().map(StoredPause::sinceMillis).orElseGet(this::nowMillis);
        pauseUntil(
                new StoredPause(cause, outage, sinceMillis),
                interval.isZero() ? NEVER : nowMillis() + interval.toMillis());
    }

    /** Allows a probe now, or as soon as the running one has failed. */
    void probeEarly() {
        if (isPaused()) {
            earlyProbes++;
            monitor.pausedBeans().changed(rule);
        }
    }

    int earlyProbes() {
        return earlyProbes;
    }

    /** Whether a delivery was already running when the pause began or ended. */
    boolean hasOverlapped(EngineDelivery delivery) {
        return delivery.token() < resumedToken || (isPaused() && !delivery.isProbe());
    }

    void succeeded(EngineDelivery delivery) {
        inherited = null;
        if (delivery.isProbe() || nextProbeMillis != NEVER) {
            resume();
        }
    }

    void pauseUntil(StoredPause next, long dueMillis) {
        pause = next;
        nextProbeMillis = dueMillis;
        monitor.messages().buffers().releaseAll(rule.flow);
        monitor.pausedBeans().changed(rule);
        if (dueMillis != NEVER) {
            setTimer(dueMillis);
        }
    }

    /** A timer can fire just before the wall clock reaches its time, and is then set again. */
    private void setTimer(long dueMillis) {
        long delayMillis = dueMillis - nowMillis();
        if (delayMillis > 0) {
            monitor.context().timer().schedule(delayMillis, () -> {
                setTimer(dueMillis);
                monitor.pausedBeans().offerProbes();
            });
        }
    }

    void resume() {
        if (pause != null) {
            pause = null;
            inherited = null;
            probe = null;
            earlyProbes = 0;
            resumedToken = monitor.context().tokens().next();
            monitor.pausedBeans().changed(rule);
        }
    }

    /** Does not need the monitor. */
    Optional<StoredPause> current() {
        return Optional.ofNullable(pause);
    }

    void inherit(StoredPause oldest) {
        StoredPause known = inherited;
        inherited = known == null || oldest.sinceMillis() < known.sinceMillis() ? oldest : known;
    }

    /** Returns nothing unless this flow is paused. Does not need the monitor. */
    Stream<StoredPause> pausesToStore() {
        return current().stream().flatMap(own -> Stream.concat(Stream.of(own), Stream.ofNullable(inherited)));
    }

    /** Does not need the monitor. */
    boolean isPaused() {
        return pause != null;
    }

    /** Returns from when the flow can get a message; 0 if it is not paused. */
    long dueMillis() {
        if (!isPaused()) {
            return 0;
        }
        return earlyProbes > 0 ? Math.min(nextProbeMillis, nowMillis()) : nextProbeMillis;
    }

    Optional<ConsumerPause> view() {
        return current()
                .map(current -> new ConsumerPause(
                        rule.flow.clientName(),
                        current.cause(),
                        current.sinceMillis(),
                        dueMillis() == NEVER ? 0 : probeDueMillis(),
                        rule.failed.latest()));
    }

    // ---- Probes ----

    boolean blocks(EngineSession session) {
        return isPaused() && choosing != session && !isProbeDue();
    }

    boolean isProbeDue() {
        return isPaused() && choosing == null && probeDueMillis() <= nowMillis();
    }

    private long probeDueMillis() {
        boolean running = probe != null
                && !probe.isJudged()
                && monitor.messages().claims().deliveryOf(probe.msgId()) == probe;
        return running ? Math.max(dueMillis(), probeStalledMillis) : dueMillis();
    }

    /** Keeps the other sessions waiting until {@link #probeChosen}. */
    void beginChoosing(EngineSession session) {
        choosing = session;
    }

    /** @param chosen null if the session found no message */
    void probeChosen(@Nullable EngineDelivery chosen) {
        choosing = null;
        if (chosen != null && isPaused()) {
            chosen.markProbe();
            probe = chosen;
            earlyProbes = Math.max(0, earlyProbes - 1);
            probeStalledMillis = nowMillis()
                    + Math.max(STALLED_PROBE_MILLIS, rule.policy.interval().toMillis());
        }
    }

    private long nowMillis() {
        return monitor.context().clock().millis();
    }
}
