package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.Receive;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The flow and the single delivery session of one Jakarta Messaging consumer in a cluster. When another node takes over the VPN, it binds
 * to that new owner, and delivers no messages until then. Thread-safe; its monitor is never held while the engine is called.
 */
final class RebindingFlow implements ConsumerFlow {
    private final Supplier<ConsumerFlow> binder;
    private final OwnerRetry retry;
    private volatile Binding current;

    /**
     * The binding before the current one. Its deliveries must be settled with the node that made them, which accepts
     * that while it stops; the new owner would reject them.
     */
    private volatile @Nullable Binding previous;

    private volatile Optional<FlowEnd> end = Optional.empty();
    private volatile boolean closed;
    private boolean rebinding;
    private @Nullable Runnable wakeUp;
    private volatile Runnable onClosed = () -> {};

    private record Binding(ConsumerFlow flow, ConsumerSession session) {
        static Binding open(ConsumerFlow flow) {
            try {
                return new Binding(flow, flow.openSession());
            } catch (BrokerException e) {
                flow.close();
                throw flow.end()
                        .map(cause -> new BrokerException(cause.code(), cause.reason(), e))
                        .orElse(e);
            }
        }

        boolean hasEnded() {
            return flow.end().isPresent();
        }
    }

    RebindingFlow(ConsumerFlow first, Supplier<ConsumerFlow> binder, OwnerRetry retry) {
        this.binder = binder;
        this.retry = retry;
        current = Binding.open(first);
    }

    @Override
    public ConsumerSession openSession() {
        watch(current);
        return new Session();
    }

    private void watch(Binding binding) {
        binding.session().whenClosed(() -> check(binding));
    }

    private void check(Binding binding) {
        FlowEnd cause = binding.flow().end().orElse(null);
        synchronized (this) {
            if (cause == null || closed || rebinding || !binding.equals(current)) {
                return;
            }
            rebinding = true;
        }
        if (CoordinationSpi.isFailover(cause.code())) {
            retry.start(
                    () -> !closed,
                    this::rebind,
                    e -> finish(Optional.of(new FlowEnd(e.code(), String.valueOf(e.getMessage())))));
        } else {
            finish(Optional.of(cause));
        }
    }

    private void rebind() {
        Binding next = Binding.open(binder.get());
        Binding obsolete = next;
        synchronized (this) {
            if (!closed) {
                obsolete = previous;
                previous = current;
                current = next;
                rebinding = false;
            }
        }
        if (obsolete != null) {
            obsolete.session().close();
            obsolete.flow().close();
        }
        watch(next);
        wake();
    }

    private void finish(Optional<FlowEnd> cause) {
        synchronized (this) {
            if (closed) {
                return;
            }
            end = cause;
            closed = true;
        }
        onClosed.run();
        wake();
    }

    private void wake() {
        Runnable callback;
        synchronized (this) {
            callback = wakeUp;
            wakeUp = null;
            notifyAll();
        }
        if (callback != null) {
            callback.run();
        }
    }

    /** Returns whether an ended binding was replaced before the deadline. */
    private synchronized boolean awaitSuccessor(Binding ended, long deadlineNanos) {
        try {
            while (!closed && ended.equals(current) && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !closed && !ended.equals(current);
    }

    @Override
    public boolean isActive() {
        return current.flow().isActive();
    }

    @Override
    public Optional<ReplayRange> startReplay(String replayId, ReplayRequest request) {
        return current.flow().startReplay(replayId, request);
    }

    @Override
    public Optional<FlowEnd> end() {
        return end;
    }

    @Override
    public void close() {
        finish(Optional.empty());
        current.flow().close();
    }

    private final class Session implements ConsumerSession {
        @Override
        public @Nullable Delivery take(Duration timeout) {
            long deadlineNanos = System.nanoTime() + timeout.toNanos();
            while (true) {
                Binding binding = current;
                Delivery next = receiveFrom(
                        binding, session -> session.take(Duration.ofNanos(deadlineNanos - System.nanoTime())));
                if (next != null || !binding.hasEnded() || !awaitSuccessor(binding, deadlineNanos)) {
                    return next;
                }
            }
        }

        @Override
        public @Nullable Delivery takeNow(Receive receive) {
            return receiveFrom(current, session -> session.takeNow(receive));
        }

        @Override
        public boolean requestReadAhead() {
            return current.session().requestReadAhead();
        }

        private @Nullable Delivery receiveFrom(Binding binding, Function<ConsumerSession, @Nullable Delivery> source) {
            try {
                return source.apply(binding.session());
            } catch (BrokerException e) {
                if (binding.hasEnded()) {
                    return null;
                }
                throw e;
            } finally {
                check(binding);
            }
        }

        @Override
        public void whenAvailable(Runnable callback) {
            synchronized (RebindingFlow.this) {
                wakeUp = callback;
            }
            Binding binding = current;
            if (closed) {
                wake();
            } else if (!binding.hasEnded()) {
                binding.session().whenAvailable(RebindingFlow.this::wake);
            }
        }

        @Override
        public void cancelWait() {
            current.session().cancelWait();
        }

        @Override
        public void releasePrefetched() {
            current.session().releasePrefetched();
        }

        @Override
        public void whenClosed(Runnable callback) {
            onClosed = callback;
            if (closed) {
                callback.run();
            }
        }

        @Override
        public boolean present(Delivery delivery) {
            return receiveFrom(sessionHolding(delivery.token()), session -> session.present(delivery) ? delivery : null)
                    != null;
        }

        @Override
        public List<Delivery> presentAll(List<Delivery> taken) {
            return taken.stream().filter(this::present).toList();
        }

        @Override
        public boolean beginBatch(Delivery delivery) {
            return sessionHolding(delivery.token()).session().beginBatch(delivery);
        }

        @Override
        public @Nullable Delivery extendBatch(Delivery previous) {
            return receiveFrom(sessionHolding(previous.token()), session -> session.extendBatch(previous));
        }

        @Override
        public boolean joinBatch(Delivery delivery, Delivery previous) {
            return sessionHolding(delivery.token()).session().joinBatch(delivery, previous);
        }

        @Override
        public void apply(Delivery delivery, DeliveryAction action) {
            sessionHolding(delivery.token()).session().apply(delivery, action);
        }

        @Override
        public @Nullable Delivery find(long token) {
            return sessionHolding(token).session().find(token);
        }

        private Binding sessionHolding(long token) {
            Binding latest = current;
            Binding earlier = previous;
            return earlier != null && earlier.session().find(token) != null ? earlier : latest;
        }

        @Override
        public void close() {
            current.session().close();
            Optional.ofNullable(previous).ifPresent(binding -> binding.session().close());
        }
    }
}
