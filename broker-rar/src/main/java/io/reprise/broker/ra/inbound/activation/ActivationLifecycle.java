package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.work.Uninterruptibly;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.inbound.binding.BindFailure;
import io.reprise.broker.ra.inbound.binding.EndpointBinding;
import io.reprise.broker.ra.inbound.session.FlowDelivery;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The sole owner of an activation's {@link ActivationPhase}, its flow and its timer. Each method is one event, and makes at most one move
 * of that table:
 *
 * <ol>
 *   <li>The {@link ActivationBinder} reports {@link #beginBinding}, and then {@link #bindLater}, {@link #bindFailed}, or {@link #starting}
 *       and {@link #started}. Other events wait until that attempt has ended.
 *   <li>The flow ends through {@link #pause}, {@link #unbind} or {@link #stop}, or the broker ends it ({@link #sessionClosed}).
 *   <li>The next attempt begins only when that flow's sessions have closed, so that {@code maxSession} holds.
 * </ol>
 *
 * <p>Thread-safe. It never calls the engine under its monitor, because the VPN's owner may be another node.
 */
final class ActivationLifecycle {
    private static final Logger LOG = SafeLogger.of(ActivationLifecycle.class);

    private final String name;
    private final EndpointBinding endpoint;
    private final ActivationSettings.Setup setup;
    private final ActivationReports reports;
    private final AdapterExecutor executor;
    private final Runnable bind;
    private final ActivationStatus status;
    private int failedAttempts;

    /** Tells the end of the current pause from that of an earlier one. */
    private int pauseNumber;

    /** The flow whose sessions the next bind waits for. */
    private @Nullable BoundFlow current;

    /** The latest flow, also if it has ended. After a failover, some of its deliveries may still be running. Read without the monitor. */
    private volatile @Nullable BoundFlow latest;

    /** The next attempt to bind, or the end of a pause. */
    private AdapterExecutor.@Nullable ScheduledTask timer;

    /** @param pausedByEngine whether the flow is bound, but gets only probes */
    record Snapshot(ActivationState state, String reason, Instant since, int sessions, boolean pausedByEngine) {}

    /** @param bind makes one attempt to bind */
    ActivationLifecycle(
            String name,
            EndpointBinding endpoint,
            ActivationSettings.Setup setup,
            ActivationReports reports,
            AdapterEnvironment environment,
            Runnable bind) {
        this.name = name;
        this.endpoint = endpoint;
        this.setup = setup;
        this.reports = reports;
        this.executor = environment.executor();
        this.bind = bind;
        this.status = new ActivationStatus(name, environment.clock());
    }

    /** Runs {@code register} and begins to bind, unless the activation has stopped meanwhile. */
    synchronized void engineFound(Runnable register) {
        if (!status.is(ActivationPhase.STOPPED)) {
            register.run();
            executor.execute(bind);
        }
    }

    /** Returns false if the caller must not bind. */
    synchronized boolean beginBinding() {
        if (!status.is(ActivationPhase.WAITING) || current != null) {
            return false;
        }
        cancelTimer();
        status.moveTo(ActivationPhase.BINDING);
        return true;
    }

    /** Ends an attempt that does not count, because it came too early. An empty reason keeps the last one. */
    synchronized void bindLater(String reason) {
        endBinding(ActivationPhase.WAITING, reason.isEmpty() ? status.reason() : reason);
        timer = executor.schedule(StartupGrace.POLL_INTERVAL, bind);
    }

    synchronized void bindFailed(BindFailure failure) {
        boolean retries = !failure.isPermanent() && setup.allows(++failedAttempts);
        if (!failure.reason().equals(status.reason())) {
            String nextStep = retries ? "retrying every " + setup.interval() : "gives up";
            LOG.log(Level.WARNING, name + " can't consume from " + failure.reason() + "; " + nextStep);
        }
        if (retries) {
            endBinding(ActivationPhase.WAITING, failure.reason());
            timer = executor.schedule(setup.interval(), bind);
        } else {
            endBinding(ActivationPhase.GIVEN_UP, failure.reason());
        }
        reports.bindFailed(failure);
    }

    synchronized void starting(BoundFlow flow) {
        status.moveTo(ActivationPhase.STARTING, "");
        current = flow;
        latest = flow;
        failedAttempts = 0;
        reports.bound();
    }

    /** The attempt goes on, and must end with {@link #bindLater} or {@link #bindFailed}. */
    synchronized void startFailed(String reason, @Nullable BoundFlow previous) {
        status.moveTo(ActivationPhase.BINDING, reason);
        current = null;
        latest = previous;
    }

    void started(BoundFlow flow) {
        synchronized (this) {
            endBinding(ActivationPhase.BOUND, status.reason());
        }
        sessionClosed(flow.delivery()); // the flow may have ended while its sessions were starting
    }

    /** Handles the end of a flow once its last session has closed, or after a failover its first, so a slow delivery delays no others. */
    void sessionClosed(FlowDelivery closed) {
        BoundFlow flow = latest;
        boolean failover = flow != null && flow.endedInFailover();
        String reason = endpoint.destination() + ": " + closed.endReason();
        if (!endFlow(closed, failover, reason)) {
            return;
        }
        closed.stop();
        endpoint.release();
        if (failover) {
            LOG.log(Level.INFO, name + " binds again to " + reason);
            executor.schedule(StartupGrace.POLL_INTERVAL, bind);
        } else {
            LOG.log(Level.WARNING, name + " lost " + reason);
            reports.unbound(reason);
        }
    }

    /** Returns true if the activation had not asked for that end. */
    private synchronized boolean endFlow(FlowDelivery closed, boolean failover, String reason) {
        boolean lost = status.is(ActivationPhase.BOUND);
        if (current == null
                || current.delivery() != closed
                || status.is(ActivationPhase.STARTING)
                || (closed.running() > 0 && !(failover && lost))) {
            return false;
        }
        current = null;
        if (lost) {
            status.moveTo(ActivationPhase.WAITING, reason);
            timer = failover ? null : executor.schedule(setup.interval(), bind);
        } else if (status.is(ActivationPhase.WAITING)) {
            executor.execute(bind);
        }
        return lost;
    }

    /** Pauses until {@link #resume}. Returns false if the activation has stopped. */
    boolean pause(String reason) {
        return pause(false, reason, Duration.ZERO);
    }

    /** Pauses a bound activation, and resumes it after the interval unless that is zero. Returns false if it was not bound. */
    boolean pauseIfBound(String reason, Duration interval) {
        return pause(true, reason, interval);
    }

    private boolean pause(boolean onlyIfBound, String reason, Duration interval) {
        BoundFlow stopping;
        synchronized (this) {
            awaitBinding();
            if (onlyIfBound ? !status.is(ActivationPhase.BOUND) : status.is(ActivationPhase.STOPPED)) {
                return false;
            }
            status.moveTo(ActivationPhase.PAUSED, reason);
            cancelTimer();
            int number = ++pauseNumber;
            if (!interval.isZero()) {
                timer = executor.schedule(interval, () -> endPause(number));
            }
            stopping = current;
        }
        if (stopping != null) {
            stopping.delivery().stop();
        }
        return true;
    }

    private synchronized void endPause(int number) {
        if (number == pauseNumber) {
            resume();
        }
    }

    synchronized void resume() {
        if (!status.phase().isResumable()) {
            return;
        }
        boolean wasPaused = status.is(ActivationPhase.PAUSED);
        status.moveTo(ActivationPhase.WAITING, "resumed");
        if (wasPaused) {
            reports.resumed();
        }
        bindNow();
    }

    /** Skips the rest of the wait for the next attempt. */
    synchronized void bindNow() {
        if (status.is(ActivationPhase.WAITING)) {
            cancelTimer();
            failedAttempts = 0;
            if (current == null) {
                executor.execute(bind);
            }
        }
    }

    /** Ends the flow, if there is one, and binds again after its running deliveries. */
    void unbind(String reason) {
        BoundFlow stopping;
        synchronized (this) {
            if (status.is(ActivationPhase.STARTING)) {
                awaitBinding();
            }
            stopping = current;
            if (stopping == null || !status.is(ActivationPhase.BOUND)) {
                return;
            }
            status.moveTo(ActivationPhase.WAITING, reason);
        }
        stopping.delivery().stop();
    }

    /** Returns false if it had stopped before. The caller must stop the {@link #latest} flow. */
    synchronized boolean stop() {
        awaitBinding();
        if (status.is(ActivationPhase.STOPPED)) {
            return false;
        }
        status.moveTo(ActivationPhase.STOPPED, "deactivated");
        cancelTimer();
        return true;
    }

    synchronized void awaitBinding() {
        Uninterruptibly.awaitCondition(this, () -> !status.phase().isBinding(), Long.MAX_VALUE);
    }

    Optional<BoundFlow> latest() {
        return Optional.ofNullable(latest);
    }

    /** Asks the broker whether the flow is on standby, and what else the activation's reason should say. */
    void refreshStatus() {
        BoundFlow flow;
        synchronized (this) {
            flow = current;
        }
        if (flow != null) {
            String standbyCause = flow.delivery().isStandby() ? endpoint.standbyCause() : "";
            showFlow(flow, standbyCause, standbyCause.isEmpty() ? endpoint.leftoverSubscriptions() : "");
        }
    }

    private synchronized void showFlow(BoundFlow flow, String standbyCause, String leftovers) {
        if (current == null || current.delivery() != flow.delivery()) {
            return;
        }
        status.setStandby(standbyCause);
        if (status.state() == ActivationState.RUNNING) {
            String failure = flow.bean().problem();
            status.updateReason(failure.isEmpty() ? leftovers : failure);
            reports.beanProblem(failure);
        }
    }

    /** Reports and returns the engine's pause of the bound flow. */
    synchronized Optional<ConsumerPause> refreshPause() {
        if (current == null || !status.phase().hasFlow()) {
            return Optional.empty();
        }
        Optional<ConsumerPause> pause = current.pause().current();
        reports.enginePause(pause);
        return pause;
    }

    synchronized Snapshot snapshot() {
        int sessions = current == null ? 0 : current.delivery().running();
        return refreshPause()
                .map(pause -> new Snapshot(
                        ActivationState.PAUSED,
                        pause.describe(),
                        Instant.ofEpochMilli(pause.sinceMillis()),
                        sessions,
                        true))
                .orElseGet(() -> new Snapshot(status.state(), status.reason(), status.since(), sessions, false));
    }

    private void endBinding(ActivationPhase next, String reason) {
        status.moveTo(next, reason);
        notifyAll();
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
