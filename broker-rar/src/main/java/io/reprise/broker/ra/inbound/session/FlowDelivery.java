package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.work.Uninterruptibly;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.inbound.ahead.SessionTurns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A bound flow with its sessions. Thread-safe. */
public final class FlowDelivery {
    private static final System.Logger LOG = SafeLogger.of(FlowDelivery.class);

    private final ConsumerFlow flow;
    private final AdapterExecutor executor;
    private final Consumer<FlowDelivery> onSessionClosed;
    private final SessionTurns turns;
    private final Map<SessionTurns.Seat, SessionDelivery> sessions = new ConcurrentHashMap<>();
    private final CountDownLatch allClosed = new CountDownLatch(1);
    private volatile @Nullable Function<SessionTurns.Seat, SessionDelivery> sessionFactory;
    private volatile boolean stopped;

    /** @param onSessionClosed called when each session has closed: after a stop, because the broker ended the flow, or as an unused spare */
    public FlowDelivery(
            ConsumerFlow flow, int maxSession, AdapterExecutor executor, Consumer<FlowDelivery> onSessionClosed) {
        this.flow = flow;
        this.executor = executor;
        this.onSessionClosed = onSessionClosed;
        this.turns = new SessionTurns(maxSession, executor, this::openSpare);
    }

    /** Opens the sessions. Each begins when the previous flow has passed on a turn, so that {@code maxSession} holds. */
    public void start(
            @Nullable FlowDelivery previous,
            DeliverySettler vpn,
            BiFunction<CreditReceiver, SessionTurns.Seat, TransactionRunner> runnerFactory) {
        sessionFactory = seat -> new SessionDelivery(
                vpn, flow, receiver -> runnerFactory.apply(receiver, seat), executor, seat, () -> sessionClosed(seat));
        List<SessionDelivery> first = new ArrayList<>();
        for (int i = 0; i < turns.turns(); i++) {
            first.add(open(turns.seat()));
        }
        for (int i = 0; i < first.size(); i++) {
            if (previous == null || previous.turns.passedOn(i).isDone()) {
                first.get(i).start();
            } else {
                previous.turns.passedOn(i).thenRun(first.get(i)::start);
            }
        }
    }

    private SessionDelivery open(SessionTurns.Seat seat) {
        SessionDelivery session = Objects.requireNonNull(sessionFactory).apply(seat);
        sessions.put(seat, session);
        return session;
    }

    private void openSpare() {
        SessionTurns.Seat seat = turns.seat();
        SessionDelivery spare;
        try {
            spare = open(seat);
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot open a spare session", e);
            seat.retireUnopened();
            reportClosed();
            return;
        }
        if (stopped) {
            spare.stop();
        }
        spare.start();
    }

    /** Whether the flow is bound but receives nothing. */
    public boolean isStandby() {
        return !flow.isActive() && endReason().isEmpty();
    }

    /** Returns why the broker ended the flow; empty while it is open. */
    public String endReason() {
        return end().map(FlowEnd::reason).orElse("");
    }

    public Optional<FlowEnd> end() {
        return flow.end();
    }

    /** Stops new deliveries and lets running ones finish. Prefetched messages are released, uncounted. */
    public void stop() {
        stopped = true;
        flow.close();
        sessions.values().forEach(SessionDelivery::stop);
    }

    /** Waits uninterruptibly for running deliveries and their commits, and returns false if some outlast the timeout. */
    public boolean awaitStopped(Duration timeout) {
        return Uninterruptibly.await(allClosed::await, timeout.toNanos());
    }

    /** Returns the number of open sessions, without the spare ones. */
    public int running() {
        return Math.min(turns.sessions(), turns.turns());
    }

    private void sessionClosed(SessionTurns.Seat seat) {
        sessions.remove(seat);
        seat.close();
        reportClosed();
    }

    private void reportClosed() {
        if (turns.sessions() == 0) {
            allClosed.countDown();
        }
        onSessionClosed.accept(this);
    }
}
