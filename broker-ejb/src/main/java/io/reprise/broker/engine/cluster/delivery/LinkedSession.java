package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.PendingOutcome;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A session of an in-process consumer. It has credit only while the consumer waits, so prefetched messages stay at the owner. */
final class LinkedSession extends LinkedConsumer implements DeliverySession {
    /** A timeout shorter than a round trip must not miss an available message. */
    private static final long MIN_POLL_NANOS = Duration.ofMillis(250).toNanos();

    private static final long TIMEOUT_CHECK_NANOS = Duration.ofMillis(50).toNanos();

    private @Nullable Runnable wakeUp;
    private @Nullable Runnable onClosed;
    private Request request = Request.NONE;
    private boolean ahead;
    private long latestToken;

    /** How many messages the latest request asked for, and how many of them have been taken. */
    private int requested;

    private int answered;
    private int batchSize;
    private int previousBatchSize;

    /** What the owner is working on for this session. */
    private enum Request {
        NONE,
        /** It answers at once, with or without a message. */
        POLL,
        /** It sends the next message when there is one. */
        WAIT,
        /** As {@link #WAIT}, because the latest delivery was acknowledged. */
        IMPLIED
    }

    LinkedSession(LinkedFlow flow) {
        super(flow);
    }

    @Override
    public synchronized boolean takeAhead() {
        ahead = true;
        return true;
    }

    @Override
    public synchronized @Nullable Delivery takeNow() {
        return request == Request.IMPLIED ? next() : poll(1);
    }

    /** After a time-out the poll stays open, and its answer wakes the consumer. */
    @Override
    public synchronized @Nullable Delivery takeNow(BooleanSupplier timedOut) {
        while (flow.selective && !isOver() && !awaitArrival(Request.POLL, System.nanoTime() + TIMEOUT_CHECK_NANOS)) {
            if (timedOut.getAsBoolean() || Thread.currentThread().isInterrupted()) {
                return null;
            }
        }
        return takeNow();
    }

    /** Asks for up to so many messages, and returns the first. Interrupts are restored afterwards. */
    private @Nullable Delivery poll(int messages) {
        boolean continued = request == Request.POLL && answered > 0;
        boolean interrupted = false;
        while (!isOver() && !hasArrival()) {
            ask(Request.POLL, messages);
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        Delivery next = next();
        // The end of an earlier poll says nothing about the present.
        return next == null && continued && !isOver() ? poll(messages) : next;
    }

    @Override
    public synchronized @Nullable Delivery take(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        if (!ahead) {
            awaitArrival(Request.POLL, System.nanoTime() + Math.max(MIN_POLL_NANOS, timeout.toNanos()));
        }
        Delivery next = next();
        while (next == null && awaitArrival(Request.WAIT, deadlineNanos)) {
            next = next();
        }
        if (next == null && !ahead && wakeUp == null) {
            withdraw();
        }
        return next;
    }

    private boolean awaitArrival(Request wanted, long deadlineNanos) {
        try {
            while (!isOver() && !hasArrival() && deadlineNanos - System.nanoTime() > 0) {
                ask(wanted, 1);
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
            return !isOver() && hasArrival();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void ask(Request wanted, int messages) {
        if (request != wanted && request != Request.POLL) {
            if (wanted == Request.POLL) {
                // The caller waits for the answer. A wake-up left from an earlier wait would make it poll again,
                // without end.
                wakeUp = null;
            }
            request = wanted;
            requested = messages;
            answered = 0;
            grant(messages, wanted == Request.POLL, ahead);
        }
    }

    private @Nullable Delivery next() {
        Arrival arrival = isOver() ? null : nextArrival();
        if (arrival == null) {
            return null;
        }
        if (request != Request.POLL || arrival.notice() != Notice.DELIVERY || ++answered == requested) {
            request = Request.NONE;
        }
        if (arrival.notice() == Notice.READ_FAILED) {
            revoke();
            throw arrival.failure();
        }
        if (arrival.notice() == Notice.DRAINED) {
            renewWait();
            return null;
        }
        Delivery delivery = accept(arrival);
        latestToken = delivery.token();
        return delivery;
    }

    @Override
    public @Nullable Delivery receive(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        return firstPresented(() -> take(Duration.ofNanos(deadlineNanos - System.nanoTime())));
    }

    @Override
    public @Nullable Delivery receiveNow() {
        return firstPresented(this::takeNow);
    }

    private @Nullable Delivery firstPresented(Supplier<@Nullable Delivery> source) {
        for (Delivery taken = source.get(); taken != null; taken = source.get()) {
            boolean presented = false;
            try {
                presented = present(taken);
            } finally {
                if (!presented) {
                    giveBack(taken);
                }
            }
            if (presented) {
                return taken;
            }
        }
        return null;
    }

    @Override
    public boolean present(Delivery taken) {
        return present(taken, Command.PRESENT);
    }

    @Override
    public boolean beginBatch(Delivery taken) {
        synchronized (this) {
            previousBatchSize = batchSize;
            batchSize = 1;
        }
        return present(taken, Command.BEGIN_BATCH);
    }

    /** Fetches as many messages at once as the batch is likely to take. The next batch uses any that are left. */
    @Override
    public synchronized @Nullable Delivery extendBatch(Delivery previous) {
        DeliveryCopy last = unsettled(previous.token());
        int likely = previousBatchSize > batchSize ? previousBatchSize - batchSize : batchSize;
        if (last == null || last.needsMark() || !(poll(ahead ? likely : 1) instanceof DeliveryCopy next)) {
            return null;
        }
        if (next.needsMark()) {
            giveBack(next);
            return null;
        }
        batchSize++;
        owner.send(Command.JOIN_BATCH.to(next.handle()).writeVarLong(last.handle()));
        return next;
    }

    private boolean present(Delivery taken, Command how) {
        WireWriter command;
        synchronized (this) {
            DeliveryCopy own = unsettled(taken.token());
            if (own == null || isOver() || !owner.link().isOpen()) {
                return false;
            }
            command = how.to(own.handle());
            if (!own.needsMark()) {
                owner.send(command);
                return true;
            }
        }
        return owner.callIfOpen(command).map(Codecs.FLAG::read).orElse(false);
    }

    /** A consumer that settles an acknowledged delivery has rolled its branch back, and must get that message first again. */
    @Override
    public synchronized @Nullable Delivery find(long token) {
        Delivery delivery = unsettled(token);
        if (delivery == null && ahead) {
            withdraw();
            renewWait();
        }
        return delivery;
    }

    @Override
    synchronized void acknowledged(long token) {
        super.acknowledged(token);
        if (ahead && token == latestToken && request == Request.NONE) {
            request = Request.IMPLIED;
        }
    }

    @Override
    public void release(Delivery delivery) {
        returnToOwner(delivery.token(), Command.FAIL);
    }

    @Override
    public void giveBack(Delivery delivery) {
        returnToOwner(delivery.token(), Command.RELEASE);
    }

    /** A message that is already on its way must not overtake the returning one. */
    @Override
    synchronized PendingOutcome returnToOwner(long token, Command how) {
        withdraw();
        PendingOutcome outcome = super.returnToOwner(token, how);
        renewWait();
        return outcome;
    }

    @Override
    public void whenAvailable(Runnable callback) {
        synchronized (this) {
            if (!isOver() && !hasArrival()) {
                wakeUp = callback;
                renewWait();
                return;
            }
        }
        owner.execute(callback);
    }

    private void renewWait() {
        if (wakeUp != null && !isOver()) {
            ask(Request.WAIT, 1);
        }
    }

    @Override
    public synchronized void cancelWait() {
        wakeUp = null;
        withdraw();
    }

    private void withdraw() {
        if (request != Request.NONE || ahead) {
            revoke();
            request = Request.NONE;
            ahead = false;
            notifyAll();
        }
    }

    @Override
    public void whenClosed(Runnable callback) {
        synchronized (this) {
            onClosed = callback;
        }
        if (isOver()) {
            stopped();
        }
    }

    @Override
    void arrived() {
        Runnable callback;
        synchronized (this) {
            callback = wakeUp;
            wakeUp = null;
            notifyAll();
        }
        owner.execute(callback);
    }

    @Override
    void stopped() {
        Runnable callback;
        synchronized (this) {
            withdraw();
            callback = onClosed;
        }
        owner.execute(callback);
        arrived();
    }
}
