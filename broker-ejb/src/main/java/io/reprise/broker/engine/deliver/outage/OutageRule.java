package io.reprise.broker.engine.deliver.outage;

import io.reprise.broker.engine.deliver.EndpointAccess;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineFlow;
import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.engine.deliver.FlowOutage;
import io.reprise.broker.engine.deliver.failure.FailedMessages;
import io.reprise.broker.engine.deliver.failure.FailedMessages.Failure;
import io.reprise.broker.engine.deliver.failure.FailureVerdict;
import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.spi.consumer.ConsecutiveFailures;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import io.reprise.broker.model.work.ExponentialBackoff;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a failure costs a bean and its message [ADR 46]. Guarded by the dispatch monitor.
 *
 * <ol>
 *   <li>A failing message steps aside, unless order forbids that.
 *   <li>The bean pauses after failures in a row, or when an outage leaves no other message to try. A success resumes it; only that of a probe if it awaits an operator.
 *   <li>An outage never counts. After a pause, another failure counts only if a success {@linkplain FailedMessages blames} the message.
 * </ol>
 */
final class OutageRule implements FlowOutage {
    /** For a bean that sets no number of failures. */
    private static final int DEFAULT_OUTAGES_IN_A_ROW = 5;

    /** The longest that a last attempt waits for a second message, which could reveal an outage. */
    private static final long LAST_ATTEMPT_DELAY_MILLIS = 3_000;

    private static final long FIRST_DELAY_MILLIS = 1_000;
    private static final long MAX_DELAY_MILLIS = 240_000;

    final PausedBeans beans;
    final EngineFlow flow;
    final PausePolicy policy;
    final Runnable onChange;
    final FailedMessages failed = new FailedMessages();
    final ConsecutiveFailures streak;
    final BeanPause pause;
    private final EndpointAccess endpoint;
    private final int streakLimit;

    /** The outage that the bean has reported since its last success; empty if there is none. */
    private String outage = "";

    /** Whether the bean has paused since it last had no failed message. */
    private boolean hasPaused;

    private boolean triedNewest;
    private volatile boolean failing;

    OutageRule(EndpointAccess endpoint, PausedBeans beans, EngineFlow flow, PausePolicy policy, Runnable onChange) {
        this.endpoint = endpoint;
        this.beans = beans;
        this.flow = flow;
        this.policy = policy;
        this.onChange = onChange;
        this.streakLimit = policy.failures() == 0 ? DEFAULT_OUTAGES_IN_A_ROW : policy.failures();
        this.streak = new ConsecutiveFailures(streakLimit);
        this.pause = new BeanPause(endpoint, this);
    }

    /** Identifies the bean on its endpoint, on every node and after a restart. */
    String key() {
        return policy.bean() + "/" + flow.selector().hashCode();
    }

    @Override
    public boolean blocks(EngineSession session) {
        return pause.blocks(session);
    }

    @Override
    public long pausedUntilMillis() {
        return pause.dueMillis();
    }

    @Override
    public Optional<ConsumerPause> describePause() {
        synchronized (endpoint.lock()) {
            return pause.view();
        }
    }

    @Override
    public @Nullable EngineDelivery take(EngineSession session, BooleanSupplier timedOut) {
        return new UntriedFirst(endpoint, this, session).take(timedOut);
    }

    @Override
    public FailureVerdict judge(EngineDelivery delivery) {
        boolean isOutage = !delivery.result().outage().isEmpty();
        if (delivery.isBatched() && !isOutage) {
            return FailureVerdict.UNCOUNTED;
        }
        hasPaused &= failed.size() > 0;
        boolean overlapped = pause.hasOverlapped(delivery);
        Failure failure = failed.failed(delivery.msgId(), delivery.token(), !overlapped && mayBlame(delivery));
        if (!overlapped) {
            updatePause(delivery, failure);
        }
        hasPaused |= overlapped || pause.isPaused();
        return !overlapped && !isOutage && counts(delivery, failure)
                ? FailureVerdict.counted(lastAttemptDelayMillis(delivery))
                : FailureVerdict.uncounted(stepAsideMillis(delivery), failure.number());
    }

    /** Stale successes must do for a message that holds up its group or key, because no new one may be possible. */
    private boolean mayBlame(EngineDelivery delivery) {
        return !failed.suggestOutage() || endpoint.holdsUpKey(delivery.msgId());
    }

    private void updatePause(EngineDelivery delivery, Failure failure) {
        boolean isOutage = !delivery.result().outage().isEmpty();
        boolean mayPause = isOutage || policy.failures() > 0;
        if (mayPause) {
            failing = true;
        }
        outage = isOutage ? delivery.result().outage() : outage;
        long elsewhere = beans.failuresOfTwins(this);
        boolean inARow = !failure.blamed()
                && mayPause
                && (streak.recordFailure(delivery.msgId()) || streak.isTooLongWith(elsewhere));
        boolean nothingElse = isOutage && (keepsPlace() || (!failure.blamed() && isLastToTry(delivery, failure)));
        StoredPause current = pause.current().orElse(null);
        if (current != null && !isOutage) {
            pause.pauseForInterval(current.cause(), current.outage());
        } else if (current != null || inARow || nothingElse) {
            pause.pauseForInterval(
                    outage.isEmpty() ? ConsecutiveFailures.describe(streak.length() + elsewhere) : outage,
                    !outage.isEmpty());
        }
    }

    /** Messages that wait for its group or key look available, but then the same message comes again. */
    private boolean isLastToTry(EngineDelivery delivery, Failure failure) {
        return failsAlone(delivery, failure) || (runsAlone(delivery) && !endpoint.hasAnyFor(delivery.session()));
    }

    private boolean failsAlone(EngineDelivery delivery, Failure failure) {
        return !failure.isFirst() && failed.size() == 1 && runsAlone(delivery);
    }

    /** A prepared delivery is no longer in flight. */
    private boolean runsAlone(EngineDelivery delivery) {
        return flow.inFlight() <= (endpoint.isPrepared(delivery) ? 0 : 1);
    }

    /** A bean without a failure limit names all its outages. A message that fails alone would otherwise wait for ever. */
    private boolean counts(EngineDelivery delivery, Failure failure) {
        boolean crashedNodeAgain = delivery.isSuspect() && delivery.session().isClosed();
        if (!hasPaused || policy.failures() == 0 || isOrdered() || crashedNodeAgain) {
            return true;
        }
        return failure.isFirst() ? !delivery.isProbe() : failure.blamed() || failsAlone(delivery, failure);
    }

    private long lastAttemptDelayMillis(EngineDelivery delivery) {
        boolean waits = policy.failures() > 0
                && delivery.deliveryCount() + 1 == flow.policy().allowedDeliveries()
                && failed.timesBlamed(delivery.msgId()) == 0
                && mayStepAside();
        return waits ? Math.min(policy.interval().toMillis(), LAST_ATTEMPT_DELAY_MILLIS) : 0;
    }

    /** The delay grows only while other messages succeed, so that all are ready at the end of a total outage. */
    private long stepAsideMillis(EngineDelivery delivery) {
        long firstMillis =
                Math.min(FIRST_DELAY_MILLIS, policy.intervalAfter(true).toMillis());
        return mayStepAside()
                ? new ExponentialBackoff(firstMillis, 2, MAX_DELAY_MILLIS)
                        .millisAfter(failed.timesBlamed(delivery.msgId()) + 1)
                : 0;
    }

    /** In a pause the bean waits instead, and its messages stay ready for probes and for other consumers. */
    private boolean mayStepAside() {
        return !pause.isPaused() && !keepsPlace();
    }

    void succeeded(EngineDelivery delivery) {
        failed.succeeded(delivery.token());
        endStreak();
        pause.succeeded(delivery);
    }

    void resume() {
        endStreak();
        pause.resume();
    }

    /** An operator's word is worth one success, so that resuming again and again gets rid of poison messages. */
    @Override
    public void resumeByOperator() {
        endpoint.change(() -> {
            if (pause.isPaused()) {
                failed.succeeded(endpoint.context().tokens().next());
            }
            resume();
        });
    }

    private void endStreak() {
        streak.reset();
        outage = "";
        failing = false;
        triedNewest = false;
    }

    /** A bean that has paused for lack of other messages tries a new one at once. */
    void messageArrived() {
        if (!outage.isEmpty() && streak.length() + pause.earlyProbes() < streakLimit && !keepsPlace()) {
            pause.probeEarly();
        }
    }

    @Override
    public boolean isFailing() {
        return failing || pause.isPaused();
    }

    /** Alternates from the last delivery before a pause, so that a run of poison messages hides no good one behind it. */
    boolean isNewestNext() {
        return !triedNewest && (pause.isPaused() || streak.length() >= Math.max(2, streakLimit - 1));
    }

    void tried(boolean newest) {
        triedNewest = newest;
    }

    @Override
    public boolean keepsPlace() {
        return isOrdered() || endpoint.redo().isSerial() || endpoint.redo().beansTakeTurns();
    }

    /** Whether the bean is promised the order of the whole endpoint (docs/guarantees.md). */
    private boolean isOrdered() {
        boolean returnsAtOnce = endpoint.config().settings().accessType() == AccessType.EXCLUSIVE
                && flow.policy().backoffMillis(1) == 0;
        return policy.serial() && (returnsAtOnce || endpoint.keepsOrderDuringDelays(flow));
    }
}
