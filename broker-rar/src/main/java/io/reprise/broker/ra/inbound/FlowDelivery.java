package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.work.Uninterruptibly;
import io.reprise.broker.ra.environment.AdapterExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A bound flow with its sessions. Thread-safe. */
final class FlowDelivery {
    private final ConsumerFlow flow;
    private final Consumer<FlowDelivery> onSessionClosed;
    private final List<CompletableFuture<Void>> closedSessions;
    private final List<SessionDelivery> sessions = new ArrayList<>();
    private final AtomicInteger openSessions;
    private final CountDownLatch allClosed = new CountDownLatch(1);

    /** @param onSessionClosed called when each session has closed, after a stop, or because the broker ended the flow */
    FlowDelivery(ConsumerFlow flow, int count, Consumer<FlowDelivery> onSessionClosed) {
        this.flow = flow;
        this.onSessionClosed = onSessionClosed;
        this.closedSessions =
                Stream.generate(CompletableFuture<Void>::new).limit(count).toList();
        this.openSessions = new AtomicInteger(count);
    }

    /** Opens the sessions. Each begins when its predecessor on the previous flow has closed, so that {@code maxSession} holds. */
    void start(
            @Nullable FlowDelivery previous,
            DeliverySettler vpn,
            Function<CreditReceiver, Presenter> presenterFactory,
            AdapterExecutor executor) {
        for (CompletableFuture<Void> closed : closedSessions) {

            sessions.add(new SessionDelivery(vpn, flow, presenterFactory, executor, () -> sessionClosed(closed)));
        }
        for (int i = 0; i < sessions.size(); i++) {
            if (previous == null || previous.closedSessions.get(i).isDone()) {
                sessions.get(i).start();
            } else {
                previous.closedSessions.get(i).thenRun(sessions.get(i)::start);
            }
        }
    }

    /** Whether the flow is bound but receives nothing. */
    boolean isStandby() {
        return !flow.isActive() && endReason().isEmpty();
    }

    /** Returns why the broker ended the flow; empty while it is open. */
    String endReason() {
        return end().map(FlowEnd::reason).orElse("");
    }

    Optional<FlowEnd> end() {
        return flow.end();
    }

    /** Stops new deliveries and lets running ones finish. Prefetched messages are released, uncounted. */
    void stop() {
        flow.close();
        sessions.forEach(SessionDelivery::stop);
    }

    /** Waits uninterruptibly for running deliveries, and returns false if some outlast the timeout. */
    boolean awaitStopped(Duration timeout) {
        return Uninterruptibly.await(allClosed::await, timeout.toNanos());
    }

    int running() {
        return openSessions.get();
    }

    boolean hasClosedSession() {
        return running() < closedSessions.size();
    }

    private void sessionClosed(CompletableFuture<Void> closed) {
        closed.complete(null);
        if (openSessions.decrementAndGet() == 0) {
            allClosed.countDown();
        }
        onSessionClosed.accept(this);
    }
}
