package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.spi.consumer.WaitPolicy;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.inbound.ahead.RunAhead;
import io.reprise.broker.ra.inbound.ahead.SessionTurns;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import io.reprise.broker.ra.inbound.settlement.CommitWait;
import jakarta.resource.spi.UnavailableException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.Function;

/** One session of an activation. It requests one message at a time while it has a turn, and holds a thread only while there are messages. */
final class SessionDelivery implements ConsumerHandler {
    private static final Logger LOG = SafeLogger.of(SessionDelivery.class);

    /** How long the thread waits for another message, which is often cheaper than switching threads. */
    private static final Duration LINGER = Duration.ofMillis(20);

    /** How long the session may keep its thread while other tasks wait for one. */
    private static final long SLICE_NANOS = Duration.ofMillis(100).toNanos();

    private static final Duration ERROR_DELAY = Duration.ofSeconds(1);

    private final CreditReceiver receiver;
    private final TransactionRunner runner;
    private final AdapterExecutor executor;
    private final SessionTurns.Seat seat;
    private final RunAhead runAhead;
    private final Runnable onClosed;
    private final Backoff backoff;

    /** Starts at one, so that a flow that ends at once cannot close the session before {@link #start}. */
    private int runningTasks = 1;

    private volatile boolean stopping;
    private volatile long sliceEndNanos;

    /** Calls {@code onClosed} once, after the session has closed and all its deliveries have finished. */
    SessionDelivery(
            DeliverySettler vpn,
            ConsumerFlow flow,
            Function<CreditReceiver, TransactionRunner> runnerFactory,
            AdapterExecutor executor,
            SessionTurns.Seat seat,
            Runnable onClosed) {
        this.seat = seat;
        this.executor = executor;
        this.onClosed = onClosed;
        this.receiver = CreditReceiver.of(
                vpn, flow, flow.openSession(), this::execute, this, WaitPolicy.lingering(this::linger));
        this.runner = runnerFactory.apply(receiver);
        this.runAhead = runner.settlement().runAhead();
        this.backoff = new Backoff(runner.bean().outcomes().namesOutages());
    }

    void start() {
        execute(this::request);
        finishTask();
    }

    /** Stops requesting messages, without waiting for a running delivery. May be called from any thread. */
    void stop() {
        synchronized (this) {
            if (stopping) {
                return;
            }
            stopping = true;
            runningTasks++;
        }
        finishTask();
    }

    @Override
    public void onDelivery(Delivery delivery) {
        if (stopping || !seat.hasTurn()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            return;
        }
        seat.setIdle(false);
        if (!runAhead.order().admitsNext()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            request();
            return;
        }
        executor.beforeApplicationCode();
        Duration pause = ERROR_DELAY;
        try {
            pause = backoff.delayAfter(runner.run(delivery), delivery.msgId());
        } catch (RuntimeException e) {
            onError(e);
        } finally {
            runAhead.deliveryEnded();
            continueAfter(pause);
        }
    }

    private void continueAfter(Duration pause) {
        if (!seat.takeTurn(() -> requestAfter(pause), this::stop)) {
            return;
        }
        if (pause.isZero() && (System.nanoTime() - sliceEndNanos <= 0 || executor.waitingTasks() == 0)) {
            request();
        } else {
            runner.idle();
            requestAfter(pause);
        }
    }

    @Override
    public void onIdle() {
        seat.setIdle(true);
        runner.idle();
    }

    private Duration linger() {
        return executor.waitingTasks() == 0 ? LINGER : Duration.ZERO;
    }

    @Override
    public void onEnd(FlowEnd end) {
        stop();
    }

    @Override
    public void onError(RuntimeException cause) {
        Level level = RepeatedFailures.level(Level.ERROR, cause);
        LOG.log(level, "a delivery session failed and will resume after a delay", cause);
    }

    private void request() {
        if (stopping) {
            return;
        }
        try {
            if (runner.awaitsCommit()) {
                requestAfter(CommitWait.POLL_INTERVAL);
                return;
            }
            Duration untilAllowed = runner.limit().rate().untilNextDelivery();
            if (!untilAllowed.isZero()) {
                runner.idle();
                requestAfter(untilAllowed);
                return;
            }
            runner.open();
            receiver.requestOne();
        } catch (UnavailableException e) {
            requestAfter(backoff.delayAfter(DeliveryOutcome.REFUSED));
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "Cannot prepare the next delivery; retrying", e);
            requestAfter(ERROR_DELAY);
        }
    }

    private void requestAfter(Duration pause) {
        if (pause.isZero()) {
            execute(this::request);
        } else if (!stopping) {
            executor.schedule(pause, () -> run(this::request));
        }
    }

    private void execute(Runnable task) {
        executor.execute(() -> run(task));
    }

    private void run(Runnable task) {
        synchronized (this) {
            if (stopping) {
                return;
            }
            runningTasks++;
        }
        sliceEndNanos = System.nanoTime() + SLICE_NANOS;
        try {
            task.run();
        } finally {
            finishTask();
        }
    }

    /** The last task to finish after a stop closes the session. */
    private void finishTask() {
        synchronized (this) {
            if (--runningTasks > 0 || !stopping) {
                return;
            }
        }
        if (runAhead.background().hasUnconfirmed()) {
            executor.execute(this::closeAfterCommits); // the caller may be an administrator, who must not wait
        } else {
            close();
        }
    }

    private void closeAfterCommits() {
        executor.beforeApplicationCode();
        close();
    }

    private void close() {
        try {
            runner.close();
            receiver.close();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "a delivery session was not closed cleanly", e);
        } finally {
            onClosed.run();
        }
    }
}
