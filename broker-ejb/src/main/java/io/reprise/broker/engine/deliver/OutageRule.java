package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.FailedMessages;
import io.reprise.broker.engine.deliver.failure.FailureVerdict;
import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.spi.consumer.ConsecutiveFailures;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells an outage behind one bean from poison messages [ADR 46]. It decides when the bean's flow pauses and resumes, and which failures
 * count. A paused flow gets one message at a time, as a <em>probe</em>. Guarded by the {@link DispatchMonitor}.
 */
final class OutageRule {
    private static final long NEVER = Long.MAX_VALUE;

    /** A probe that has run this long, and for an interval, no longer holds up the next one. */
    private static final long STALLED_PROBE_MILLIS = 30_000;

    /** The longest that a last attempt waits for a second message, which could reveal an outage. */
    private static final long LAST_ATTEMPT_DELAY_MILLIS = 3_000;

    final EngineFlow flow;
    final PausePolicy policy;
    final Runnable onChange;
    final FailedMessages failed = new FailedMessages();
    final ConsecutiveFailures streak;
    private final DispatchMonitor monitor;

    private volatile @Nullable StoredPause pause;

    /** The bean's oldest pause when one of its flows was unbound, until this one succeeds or resumes. */
    private volatile @Nullable StoredPause inherited;

    private long nextProbeMillis;
    private @Nullable EngineSession choosing;
    private @Nullable EngineDelivery probe;
    private long probeStalledMillis;

    /** Whether the latest failure that was not ignored was a reported outage, which says nothing against its message. */
    private boolean lastWasOutage;

    /** Deliveries with a lower token began before the end of the latest pause. */
    private long resumedToken;

    OutageRule(DispatchMonitor monitor, EngineFlow flow, PausePolicy policy, Runnable onChange) {
        this.monitor = monitor;
        this.flow = flow;
        this.policy = policy;
        this.onChange = onChange;
        this.streak = new ConsecutiveFailures(policy.failures());
    }

    /** Identifies the bean on its endpoint, on every node and after a restart. */
    String key() {
        return policy.bean() + "/" + flow.selector().hashCode();
    }

    // ---- Outcomes ----

    FailureVerdict judge(EngineDelivery delivery) {
        boolean outage = !delivery.outage().isEmpty();
        if (delivery.isBatched() && !outage) {
            return FailureVerdict.UNCOUNTED;
        }
        boolean triedBefore = failed.contains(delivery.msgId());
        int timesOvertaken = failed.failed(delivery.msgId(), delivery.token());
        StoredPause current = pause;
        if (delivery.token() < resumedToken || (current != null && !delivery.isProbe())) {
            return FailureVerdict.UNCOUNTED;
        }
        boolean followsOutage = lastWasOutage;
        lastWasOutage = outage;
        if (outage) {
            return judgeOutage(delivery.outage(), timesOvertaken);
        }
        if (current == null) {
            return judgeWhileRunning(delivery, timesOvertaken);
        }
        pauseForInterval(current);
        return probeCounts(delivery, triedBefore && !followsOutage) ? FailureVerdict.COUNTED : FailureVerdict.UNCOUNTED;
    }

    /** If other messages keep succeeding, only this one needs what is down. It then waits for the interval instead of the bean. */
    private FailureVerdict judgeOutage(String cause, int timesOvertaken) {
        StoredPause current = pause;
        StoredPause outage = new StoredPause(cause, true, current == null ? nowMillis() : current.sinceMillis());
        if (timesOvertaken < 2 || policy.serial()) {
            pauseForInterval(outage);
            return FailureVerdict.UNCOUNTED;
        }
        pauseUntil(outage, nowMillis());
        return new FailureVerdict(false, policy.intervalAfter(true).toMillis());
    }

    private FailureVerdict judgeWhileRunning(EngineDelivery delivery, int timesOvertaken) {
        if (policy.failures() == 0) {
            return FailureVerdict.COUNTED;
        }
        long elsewhere = monitor.pausedBeans().failuresOfTwins(this);
        if (streak.recordFailure(delivery.msgId()) || streak.isTooLongWith(elsewhere)) {
            pauseForInterval(
                    new StoredPause(ConsecutiveFailures.describe(streak.length() + elsewhere), false, nowMillis()));
            boolean spared =
                    flow.policy().isExhausted(delivery.deliveryCount()) && failed.suggestOutage() && !isOrdered();
            return spared ? FailureVerdict.UNCOUNTED : FailureVerdict.COUNTED;
        }
        return timesOvertaken == 0 && hasOneAttemptLeft(delivery.deliveryCount()) && !isOrdered()
                ? new FailureVerdict(true, Math.min(policy.interval().toMillis(), LAST_ATTEMPT_DELAY_MILLIS))
                : FailureVerdict.COUNTED;
    }

    /** A message is probed again only if there is no untried one. A bean without a failure limit names all its outages. */
    private boolean probeCounts(EngineDelivery delivery, boolean triedBefore) {
        boolean nothingElseToTry = triedBefore && !failed.suggestOutage() && flow.inFlight() <= 1;
        boolean crashedNodeAgain = delivery.isSuspect() && delivery.session().isClosed();
        return nothingElseToTry || crashedNodeAgain || isOrdered() || policy.failures() == 0;
    }

    /** A delivery from before a reported outage may have got past the failing call in time, so its success proves nothing. */
    void succeeded(EngineDelivery delivery) {
        failed.succeeded(delivery.token());
        streak.reset();
        inherited = null;
        StoredPause current = pause;
        if (current != null && (delivery.isProbe() || (!current.outage() && nextProbeMillis != NEVER))) {
            resume();
        }
    }

    // ---- The pause ----

    private void pauseForInterval(StoredPause next) {
        Duration interval = policy.intervalAfter(next.outage());
        pauseUntil(next, interval.isZero() ? NEVER : nowMillis() + interval.toMillis());
    }

    void pauseUntil(StoredPause next, long dueMillis) {
        pause = next;
        nextProbeMillis = dueMillis;
        monitor.messages().buffers().releaseAll(flow);
        monitor.pausedBeans().changed(this);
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
            resumedToken = monitor.context().tokens().next();
            monitor.pausedBeans().changed(this);
        }
    }

    /** Does not need the monitor. */
    Optional<StoredPause> pause() {
        return Optional.ofNullable(pause);
    }

    void inherit(StoredPause oldest) {
        StoredPause known = inherited;
        inherited = known == null || oldest.sinceMillis() < known.sinceMillis() ? oldest : known;
    }

    /** Returns nothing unless this flow is paused. Does not need the monitor. */
    Stream<StoredPause> pausesToStore() {
        return pause().stream().flatMap(own -> Stream.concat(Stream.of(own), Stream.ofNullable(inherited)));
    }

    /** Does not need the monitor. */
    boolean isPaused() {
        return pause != null;
    }

    /** Returns from when the flow can get a message; 0 if it is not paused. */
    long dueMillis() {
        return isPaused() ? nextProbeMillis : 0;
    }

    Optional<ConsumerPause> view() {
        return pause().map(current -> new ConsumerPause(
                flow.clientName(),
                current.cause(),
                current.sinceMillis(),
                nextProbeMillis == NEVER ? 0 : probeDueMillis(),
                failed.latest()));
    }

    // ---- Probes ----

    boolean blocks(EngineSession session) {
        return isPaused() && choosing != session && !isProbeDue();
    }

    boolean isProbeDue() {
        return isPaused() && choosing == null && nowMillis() >= probeDueMillis();
    }

    private long probeDueMillis() {
        boolean running = probe != null
                && !probe.isJudged()
                && monitor.messages().claims().deliveryOf(probe.msgId()) == probe;
        return running ? Math.max(nextProbeMillis, probeStalledMillis) : nextProbeMillis;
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
            probeStalledMillis = nowMillis()
                    + Math.max(STALLED_PROBE_MILLIS, policy.interval().toMillis());
        }
    }

    /** Whether {@link #prefersOtherThan} can be true. Does not need the monitor. */
    boolean isFailing() {
        return isPaused() || streak.length() > 0;
    }

    /** Whether an untried message should go before this one. A single session keeps its order as long as that risks nothing. */
    boolean prefersOtherThan(long msgId) {
        if (!isFailing() || !failed.contains(msgId) || isOrdered()) {
            return false;
        }
        if (!policy.serial()) {
            return true;
        }
        return isPaused()
                ? !lastWasOutage && policy.failures() > 0
                : hasOneAttemptLeft(monitor.messages().attempts(msgId));
    }

    private boolean hasOneAttemptLeft(int attempts) {
        return attempts + 1 == flow.policy().allowedDeliveries();
    }

    /** Whether the bean is promised the order of the whole endpoint (docs/guarantees.md). A redelivery delay gives that up. */
    private boolean isOrdered() {
        return policy.serial()
                && monitor.config().settings().accessType() == AccessType.EXCLUSIVE
                && flow.policy().backoffMillis(1) == 0;
    }

    private long nowMillis() {
        return monitor.context().clock().millis();
    }
}
