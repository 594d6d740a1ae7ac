package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.PendingOutcome;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A session of an in-process consumer. It has credit only while the consumer waits, so prefetched messages stay at the owner. */
final class LinkedSession extends LinkedConsumer implements DeliverySession {
    private @Nullable Runnable wakeUp;
    private @Nullable Runnable onClosed;
    private Request request = Request.NONE;
    private int ahead;
    private long latestToken;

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
    public synchronized boolean takeAhead(int messages) {
        ahead = messages;
        return true;
    }

    @Override
    public synchronized @Nullable Delivery takeNow() {
        if (request == Request.IMPLIED && !hasArrival()) {
            return null;
        }
        boolean interrupted = false;
        while (!isOver() && !hasArrival()) {
            ask(Request.POLL);
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return next();
    }

    @Override
    public synchronized @Nullable Delivery take(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        // A timeout shorter than the round trip must not miss an available message.
        Delivery next = ahead > 0 ? next() : takeNow();
        while (next == null && awaitArrival(deadlineNanos)) {
            next = next();
        }
        if (next == null && ahead == 0 && wakeUp == null) {
            withdraw();
        }
        return next;
    }

    private boolean awaitArrival(long deadlineNanos) {
        try {
            while (!isOver() && !hasArrival() && deadlineNanos - System.nanoTime() > 0) {
                ask(Request.WAIT);
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
            return !isOver() && hasArrival();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void ask(Request wanted) {
        if (request != wanted && request != Request.POLL) {
            request = wanted;
            grant(1, wanted == Request.POLL, ahead);
        }
    }

    private @Nullable Delivery next() {
        Arrival arrival = isOver() ? null : nextArrival();
        if (arrival == null) {
            return null;
        }
        request = Request.NONE;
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

    /** Only a suspect or a message that has failed before waits for its mark [LOG.md L24]. */
    @Override
    public boolean present(Delivery taken) {
        WireWriter command;
        synchronized (this) {
            DeliveryCopy own = unsettled(taken.token());
            if (own == null || isOver() || !owner.link().isOpen()) {
                return false;
            }
            command = Command.PRESENT.to(own.handle());
            if (!own.redelivered() && !own.doubted()) {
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
        if (delivery == null && ahead > 0) {
            withdraw();
            renewWait();
        }
        return delivery;
    }

    @Override
    synchronized void acknowledged(long token) {
        super.acknowledged(token);
        if (ahead > 0 && token == latestToken && request == Request.NONE) {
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
            ask(Request.WAIT);
        }
    }

    @Override
    public synchronized void cancelWait() {
        wakeUp = null;
        withdraw();
    }

    private void withdraw() {
        if (request != Request.NONE || ahead > 0) {
            revoke();
            request = Request.NONE;
            ahead = 0;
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
