package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.SenderId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.work.HandOff;
import io.reprise.broker.model.work.SerialWork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Pushes the messages of a session to a {@link ConsumerHandler}, one per credit. It starts without credit and holds no
 * thread while it waits. Thread-safe; only presenting and {@link #requestOne} can block.
 *
 * <p>Deliveries are settled by {@link Delivery#token}. To accept several atomically, or together with publishes, use a
 * {@link WorkUnit}.
 */
public sealed class CreditReceiver implements AutoCloseable permits NetworkReceiver {
    /** After this many deliveries with credit to spare, other tasks of the executor get a turn. */
    private static final int BATCH_MESSAGES = 256;

    /**
     * The minimum time for a selector's search, so that a non-blocking receive finds its message in a moderate backlog.
     */
    private static final long MIN_SEARCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long RETRY_MILLIS = 1_000;

    private final DeliverySettler settler;
    private final ConsumerFlow flow;
    private final ConsumerSession session;
    private final ConsumerHandler handler;
    private final WaitPolicy waitPolicy;
    private final SerialWork work;
    private final Runnable wakeUp;
    private final AtomicInteger credit = new AtomicInteger();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final AtomicBoolean retrying = new AtomicBoolean();

    /** The drain in progress. */
    private volatile @Nullable Drain draining;

    private volatile boolean sessionClosed;

    /** True while the handler has a delivery. New credit then need not wake the delivery loop, which reads the credit next anyway. */
    private volatile boolean handling;

    /** Whether the session may be registered for a wake-up. Used only by the delivery loop. */
    private boolean waiting;

    private record Drain(Receive poll, IntConsumer callback) {}

    CreditReceiver(
            DeliverySettler settler,
            ConsumerFlow flow,
            ConsumerSession session,
            Executor executor,
            ConsumerHandler handler,
            WaitPolicy waitPolicy) {
        this.waitPolicy = waitPolicy;
        this.settler = settler;
        this.flow = flow;
        this.session = session;
        this.handler = handler;
        this.wakeUp = executor instanceof HandOff ? (Runnable & HandOff) this::wake : this::wake;
        Runnable stopping = () -> end(new FlowEnd(ErrorCode.VPN_DOWN, "the server is stopping"));
        // The thread that hands work off may hold the lock of another connection.
        this.work = new SerialWork(
                executor,
                this::run,
                executor instanceof HandOff ? () -> ThreadPools.retryAfter(0, stopping) : stopping);
    }

    /**
     * Pushes the messages of an open session. While there is no credit, the caller may also take from the session directly.
     *
     * @param executor runs the handler, and may be blocked by database reads
     */
    public static CreditReceiver of(
            DeliverySettler settler,
            ConsumerFlow flow,
            ConsumerSession session,
            Executor executor,
            ConsumerHandler handler,
            WaitPolicy waitPolicy) {
        CreditReceiver receiver = new CreditReceiver(settler, flow, session, executor, handler, waitPolicy);
        receiver.watchSession();
        return receiver;
    }

    public int credit() {
        return credit.get();
    }

    /** Allows more deliveries. The total saturates at {@link Integer#MAX_VALUE}, which means unlimited. */
    public void addCredit(int messages) {
        if (messages < 0) {
            throw new IllegalArgumentException("Credit must not be negative: " + messages);
        }
        credit.updateAndGet(left -> (int) Math.min(Integer.MAX_VALUE, (long) left + messages));
        reportCredit();
        if (!handling) {
            work.signal();
        }
    }

    /** Sets the credit to one. An idle receiver runs on the calling thread, which saves a thread switch but may block. */
    public void requestOne() {
        credit.set(1);
        if (!handling) {
            work.runHere();
        }
    }

    /** Revokes the unused credit and returns its amount. A delivery that has already used its credit still arrives. */
    public int revokeCredit() {
        return credit.getAndSet(0);
    }

    /** See {@link ConsumerSession#releasePrefetched}. */
    public void releasePrefetched() {
        session.releasePrefetched();
    }

    /** Delivers what is available within the credit, revokes the rest and passes its amount to the callback, which runs like a handler's. */
    public void drain(IntConsumer callback) {
        drain(SenderId.NONE, callback);
    }

    /** Like {@link #drain(IntConsumer)}, for a client whose non-persistent sends return before their commit. */
    public void drain(SenderId sender, IntConsumer callback) {
        draining = new Drain(Receive.begin(Receive.Kind.POLL, sender), callback);
        reportCredit();
        work.signal();
    }

    /** See {@link ConsumerSession#present}. */
    public boolean present(long token) {
        Delivery delivery = session.find(token);
        return delivery != null && session.present(delivery);
    }

    /** See {@link ConsumerSession#presentAll}. */
    public List<Delivery> presentAll(List<Delivery> taken) {
        return session.presentAll(taken);
    }

    /** See {@link ConsumerSession#beginBatch}. */
    public boolean beginBatch(long token) {
        Delivery delivery = session.find(token);
        return delivery != null && session.beginBatch(delivery);
    }

    /** See {@link ConsumerSession#extendBatch}. Call it only within {@link ConsumerHandler#onDelivery}. It uses no credit. */
    public @Nullable Delivery extendBatch(Delivery previous) {
        return session.extendBatch(previous);
    }

    /** See {@link RedoBatch.Source#redoBatch}. Use it only within {@link ConsumerHandler#onDelivery}. It needs no credit. */
    public @Nullable RedoBatch redoBatch(Delivery first) {
        return session instanceof RedoBatch.Source source ? source.redoBatch(first) : null;
    }

    /**
     * Settles a delivery. Failing or rejecting one that has reached neither application code nor a remote client only
     * releases it.
     *
     * @return for {@code ACCEPT}, the outcome of the commit; if the commit is rejected, the delivery is still
     *     unsettled. Otherwise as {@link DeliverySettler#fail}
     */
    public PendingOutcome settle(long token, Outcome outcome) {
        Delivery delivery = session.find(token);
        if (delivery == null) {
            return PendingOutcome.done();
        }
        return switch (outcome) {
            case ACCEPT -> settler.submit(WorkUnit.acknowledging(delivery));
            case FAIL -> settler.fail(delivery);
            case REJECT -> settler.reject(delivery);
            case RELEASE -> {
                session.apply(delivery, DeliveryAction.RELEASE);
                yield PendingOutcome.done();
            }
        };
    }

    /** Returns a presented message without counting an attempt. It comes again as {@linkplain Delivery#doubted possibly seen}. */
    public void releaseAsSuspect(long token) {
        Delivery delivery = session.find(token);
        if (delivery != null) {
            session.apply(delivery, DeliveryAction.SUSPECT);
            session.apply(delivery, DeliveryAction.RELEASE);
        }
    }

    /**
     * Reads a large body into memory, for a protocol that cannot stream it. Call it first in {@link
     * ConsumerHandler#onDelivery}, and let its exception pass: the delivery is then retried as after any failed read.
     *
     * @return null if {@code body()} can now be called. Otherwise the error to report, because the body is too large or
     *     damaged. The message is then back on its endpoint, uncounted, and this receiver does not get it again
     */
    public @Nullable BrokerException loadBody(Delivery delivery) {
        try {
            delivery.message().body();
            return null;
        } catch (BrokerException e) {
            if (e.code().retryable()) {
                throw new BodyUnavailableException(e);
            }
            session.apply(delivery, DeliveryAction.WITHHOLD);
            return new BrokerException(
                    e.code(), "Message " + delivery.msgId() + " stays on its queue. " + e.getMessage(), e);
        }
    }

    /** Stops delivery and closes the session. The flow stays bound. Idempotent. */
    @Override
    public void close() {
        stop();
        session.close();
    }

    /** Stops the delivery loop without calling the handler. */
    void stop() {
        ended.set(true);
    }

    /** Called after the credit has grown or run out, or a drain has begun. */
    void reportCredit() {}

    /** Called when the session had no message. See {@link RemoteSession#isFetching}. */
    boolean isFetching(boolean drain) {
        return false;
    }

    void beforeDelivery(Delivery delivery) {}

    final boolean isDraining() {
        return draining != null;
    }

    /** Returns what the credit is for. */
    final Receive receive() {
        return receiveOf(draining);
    }

    private Receive receiveOf(@Nullable Drain drain) {
        return drain == null ? waitPolicy.receive().get() : drain.poll();
    }

    final void watchSession() {
        session.whenClosed(this::sessionClosed);
    }

    private void sessionClosed() {
        sessionClosed = true;
        if (flow.end().isPresent()) {
            wake();
        }
    }

    final void wake() {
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
        waiting = false;
        session.cancelWait();
        if (retrying.compareAndSet(false, true)) {
            ThreadPools.retryAfter(RETRY_MILLIS, () -> {
                retrying.set(false);
                wake();
            });
        }
    }

    private void deliverAvailable() {
        for (int delivered = 0; isOpen(); delivered++) {
            // Read before the credit and the session, so that a drain covers everything that preceded it.
            Drain drain = draining;
            int left = credit.get();
            if (delivered >= BATCH_MESSAGES && left > 1) {
                work.signal();
                return;
            }
            Delivery next = left == 0 ? null : take(drain);
            if (next == null) {
                pauseUntilSignalled(drain != null && left > 0 && isFetching(true) ? null : drain);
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

    private @Nullable Delivery take(@Nullable Drain drain) {
        waiting |= !waitPolicy.linger().get().isZero() && session.requestReadAhead();
        Delivery next = session.takeNow(receiveOf(drain).until(new SearchLimit()));
        waiting |= next == null;
        if (next != null || drain != null || !isOpen() || isFetching(false)) {
            return next;
        }
        handler.onIdle();
        Duration linger = waitPolicy.linger().get();
        return linger.isZero() ? null : session.take(linger);
    }

    private void deliver(Delivery delivery) {
        if (credit.getAndUpdate(left -> left == 0 || left == Integer.MAX_VALUE ? left : left - 1) == 0) {
            session.apply(delivery, DeliveryAction.RELEASE);
            return;
        }
        handling = true;
        try {
            beforeDelivery(delivery);
            handler.onDelivery(delivery);
        } catch (BodyUnavailableException e) {
            session.apply(delivery, DeliveryAction.RELEASE);
            addCredit(1);
            throw e.reason;
        } catch (RuntimeException | Error e) {
            session.apply(delivery, DeliveryAction.FAIL);
            credit.compareAndSet(0, 1);
            throw e;
        } finally {
            handling = false;
        }
    }

    private void pauseUntilSignalled(@Nullable Drain completedDrain) {
        if (!isOpen()) {
            return;
        }
        if (completedDrain != null) {
            draining = null;
            completedDrain.callback().accept(revokeCredit());
        }
        if (credit.get() == 0) {
            reportCredit();
            cancelWait();
        } else {
            waiting = true;
            session.whenAvailable(wakeUp);
        }
    }

    /** Stops waiting for a message. The broker wakes one session per message, so it must be able to wake another one instead. */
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

    private static final class BodyUnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final BrokerException reason;

        BodyUnavailableException(BrokerException reason) {
            super(reason);
            this.reason = reason;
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
            return System.nanoTime() - startNanos >= MIN_SEARCH_NANOS
                    && (isDraining() || waitPolicy.overdue().getAsBoolean());
        }
    }
}
