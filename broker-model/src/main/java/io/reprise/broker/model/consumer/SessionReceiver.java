package io.reprise.broker.model.consumer;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.work.SerialWork;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The one consumer loop: takes messages from a session while there is credit. */
final class SessionReceiver implements Receiver {
    /** After this many deliveries with credit to spare, other tasks of the executor get a turn. */
    private static final int BATCH_MESSAGES = 256;

    /** A client that does not wait also drains or is overdue, and should still find its message in a moderate backlog. */
    private static final long MIN_SEARCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Executor RETRY_TIMER = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

    private final Settler vpn;
    private final Flow flow;
    private final DeliverySession session;
    private final DeliveryHandler handler;
    private final SerialWork work;
    private final AtomicInteger credit = new AtomicInteger();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final AtomicBoolean retrying = new AtomicBoolean();
    private final AtomicBoolean draining = new AtomicBoolean();
    private volatile boolean sessionClosed;

    /** While the handler has a delivery, new credit needs no signal: the loop reads the credit next. */
    private volatile boolean handling;

    /** Whether the session may be registered for a wake-up. Confined to the loop. */
    private boolean waiting;

    SessionReceiver(Settler vpn, Flow flow, DeliverySession session, Executor executor, DeliveryHandler handler) {
        this.vpn = vpn;
        this.flow = flow;
        this.session = session;
        this.handler = handler;
        this.work = new SerialWork(
                executor, this::run, () -> end(new FlowEnd(ErrorCode.VPN_DOWN, "the server is stopping")));
    }

    @Override
    public int credit() {
        return credit.get();
    }

    @Override
    public void addCredit(int messages) {
        if (messages < 0) {
            throw new IllegalArgumentException("Credit must not be negative: " + messages);
        }
        credit.updateAndGet(left -> (int) Math.min(Integer.MAX_VALUE, (long) left + messages));
        if (!handling) {
            work.signal();
        }
    }

    @Override
    public void requestOne() {
        credit.set(1);
        if (!handling) {
            work.runHere();
        }
    }

    @Override
    public int revokeCredit() {
        return credit.getAndSet(0);
    }

    @Override
    public void drain() {
        draining.set(true);
        work.signal();
    }

    @Override
    public boolean present(long token) {
        Delivery delivery = session.find(token);
        return delivery != null && session.present(delivery);
    }

    @Override
    public boolean beginBatch(long token) {
        Delivery delivery = session.find(token);
        return delivery != null && session.beginBatch(delivery);
    }

    @Override
    public @Nullable Delivery extendBatch(Delivery previous) {
        return session.extendBatch(previous);
    }

    @Override
    public PendingOutcome settle(long token, Outcome outcome) {
        Delivery delivery = session.find(token);
        if (delivery == null) {
            return PendingOutcome.done();
        }
        return switch (outcome) {
            case ACCEPT -> vpn.submit(WorkUnit.acknowledging(delivery));
            case FAIL -> vpn.fail(delivery);
            case REJECT -> vpn.reject(delivery);
            case RELEASE -> {
                session.giveBack(delivery);
                yield PendingOutcome.done();
            }
        };
    }

    @Override
    public void close() {
        ended.set(true);
        session.close();
    }

    void sessionClosed() {
        sessionClosed = true;
        if (flow.end().isPresent()) {
            wake();
        }
    }

    private void wake() {
        if (!ended.get()) {
            work.signal();
        }
    }

    private void run() {
        boolean failed = true;
        try {
            deliverAvailable();
            failed = false;
        } catch (RuntimeException e) {
            handler.onError(e);
        } finally {
            if (failed) {
                retryLater();
            }
        }
    }

    private void retryLater() {
        cancelWait();
        if (retrying.compareAndSet(false, true)) {
            RETRY_TIMER.execute(() -> {
                retrying.set(false);
                wake();
            });
        }
    }

    private void deliverAvailable() {
        for (int delivered = 0; isOpen(); delivered++) {
            // Read before the credit and the session, so that a drain covers everything that preceded it.
            boolean drain = draining.get();
            int left = credit.get();
            if (delivered >= BATCH_MESSAGES && left > 1) {
                work.signal();
                return;
            }
            Delivery next = left == 0 ? null : take(drain);
            if (next == null) {
                rest(drain);
                return;
            }
            deliver(next);
        }
    }

    private boolean isOpen() {
        boolean closed = sessionClosed;
        flow.end().ifPresent(this::end);
        return !closed && !ended.get();
    }

    private @Nullable Delivery take(boolean drain) {
        waiting |= !handler.linger().isZero() && session.takeAhead();
        Delivery next = session.takeNow(new SearchLimit());
        waiting |= next == null;
        if (next != null || drain || !isOpen()) {
            return next;
        }
        handler.onIdle();
        Duration linger = handler.linger();
        return linger.isZero() ? null : session.take(linger);
    }

    private void deliver(Delivery delivery) {
        if (credit.getAndUpdate(left -> left == 0 || left == Integer.MAX_VALUE ? left : left - 1) == 0) {
            session.giveBack(delivery);
            return;
        }
        handling = true;
        try {
            handler.onDelivery(delivery);
        } catch (RuntimeException | Error e) {
            session.release(delivery);
            credit.compareAndSet(0, 1);
            throw e;
        } finally {
            handling = false;
        }
    }

    private void rest(boolean drain) {
        if (!isOpen()) {
            return;
        }
        if (drain) {
            draining.set(false);
            handler.onDrained(revokeCredit());
        }
        if (credit.get() == 0) {
            cancelWait();
        } else {
            waiting = true;
            session.whenAvailable(this::wake);
        }
    }

    /** The broker wakes one session per message, so a wake-up that is not used must be passed on. */
    private void cancelWait() {
        if (waiting) {
            waiting = false;
            session.cancelWait();
        }
    }

    private void end(FlowEnd end) {
        if (ended.compareAndSet(false, true)) {
            session.cancelWait();
            handler.onEnd(end);
        }
    }

    /** Ends a selector's search when a client is waiting for the answer that there is no message. */
    private final class SearchLimit implements BooleanSupplier {
        private boolean started;
        private long startNanos;

        @Override
        public boolean getAsBoolean() {
            if (!started) {
                started = true;
                startNanos = System.nanoTime();
            }
            return System.nanoTime() - startNanos >= MIN_SEARCH_NANOS && (draining.get() || handler.isOverdue());
        }
    }
}
