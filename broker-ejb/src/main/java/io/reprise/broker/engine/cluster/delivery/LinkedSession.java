package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.delivery.SessionInbox.Arrival;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.consumer.RemoteSession;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A session that a {@link HostedSession} serves on the node that owns the VPN. An in-process consumer, such as a bean,
 * has credit there only while it waits, so its prefetched messages stay at the owner. A remote (AMQP or MQTT)
 * consumer's credit is passed on by {@link #request}, and its takes never block. Guarded by its monitor.
 */
final class LinkedSession implements RemoteSession, LinkedOwner.Target {

    /** A poll waits at least this long, so that a receive with a timeout shorter than a round trip still gets an available message. */
    private static final long MIN_POLL_NANOS = Duration.ofMillis(250).toNanos();

    private static final long TIMEOUT_CHECK_NANOS = Duration.ofMillis(50).toNanos();

    final LinkedOwner owner;
    final long id;
    final LinkedFlow flow;
    private final boolean remote;
    private final @Nullable MemoryAccount memory;
    private final SessionInbox inbox;
    private final Map<Long, DeliveryCopy> unsettled = new HashMap<>();
    private boolean closed;

    /** The notice that the last receive found. A remote consumer keeps {@code DRAINED} until credit is withdrawn. */
    private @Nullable Notice lastNotice;

    /** Whether the consumer must run once more to grant its credit, and was not waiting when that became necessary. */
    private boolean missedWakeUp;

    // A remote consumer's latest drain, and when it may go to the owner.
    private @Nullable Receive latestDrain;
    private CompletableFuture<Boolean> sendsOnLink = CompletableFuture.completedFuture(true);

    private @Nullable Runnable wakeUp;
    private @Nullable Runnable onClosed;
    private Request request = Request.NONE;
    private boolean prefetchOnAck;
    private boolean isBean;

    /** Whether the owner has answered the latest poll. */
    private boolean isAnswered;

    private long latestToken;

    /** What an in-process consumer's requests are for. */
    private Receive receive = Receive.PUSH;

    /** How many messages the latest request asked for, and how many of them have been taken. */
    private int requested;

    private int takenCount;

    private int batchSize;
    private int previousBatchSize;

    /** The request that the owner is serving for an in-process consumer. */
    private enum Request {
        NONE,
        /** The owner answers immediately, with or without a message. */
        POLL,
        /** The owner sends the next message when one is available. */
        WAIT,
        /** Like {@link #WAIT}, but implied by the acknowledgement of the latest delivery. */
        IMPLIED
    }

    LinkedSession(LinkedFlow flow, boolean remote) {
        this.flow = flow;
        this.remote = remote;
        owner = flow.owner;
        id = owner.nextId();
        // For the memory budget, the inbox is a cache: the owner can take its messages back and send them again.
        memory = remote ? owner.link().memory().open(MemoryUse.CACHE, reason -> dropInbox()) : null;
        inbox = new SessionInbox(owner, id, memory);
    }

    private synchronized boolean isEnded() {
        return closed || flow.isClosed();
    }

    @Override
    public synchronized void request(int credit, Receive purpose) {
        boolean drain = purpose.isPoll();
        if (credit == 0) {
            withdraw();
        } else if (!isEnded()
                && lastNotice != Notice.DRAINED
                && !inbox.hasGranted(credit, drain)
                && !(drain && mustFollowSends(purpose))) {
            inbox.grant(credit, drain, false, purpose);
        }
    }

    /** Returns whether a drain would overtake its session's sends. The consumer then runs again when they are on the link. */
    private boolean mustFollowSends(Receive drain) {
        if (!drain.equals(latestDrain)) {
            latestDrain = drain;
            sendsOnLink = SendBarrier.of(owner.link()).whenOnLink(drain.sender());
            if (!sendsOnLink.isDone()) {
                var unused = sendsOnLink.thenRunAsync(this::runAgain, owner::execute);
                return true;
            }
        }
        return !sendsOnLink.isDone();
    }

    @Override
    public synchronized boolean isFetching(boolean drain) {
        return lastNotice != (drain ? Notice.DRAINED : Notice.IDLE);
    }

    /** Frees memory by returning the inbox to the owner. Credit is granted again only when the consumer's executor next runs. */
    private void dropInbox() {
        synchronized (this) {
            if (inbox.isEmpty()) {
                return;
            }
            withdraw();
        }
        runAgain();
    }

    private void runAgain() {
        synchronized (this) {
            missedWakeUp = wakeUp == null;
        }
        wake();
    }

    @Override
    public synchronized boolean requestReadAhead() {
        isBean = true;
        prefetchOnAck = true;
        return true;
    }

    /** After a time-out the poll stays open, and its answer wakes the consumer. */
    @Override
    public synchronized @Nullable Delivery takeNow(Receive purpose) {
        if (remote) {
            return lastNotice == Notice.DRAINED ? null : next();
        }
        receive = purpose;
        while (flow.selective
                && purpose.timedOut() != Receive.NO_TIME_OUT
                && !isEnded()
                && !awaitArrival(Request.POLL, System.nanoTime() + TIMEOUT_CHECK_NANOS)) {
            if (purpose.timedOut().getAsBoolean() || Thread.currentThread().isInterrupted()) {
                return null;
            }
        }
        return request == Request.IMPLIED ? next() : poll(1);
    }

    /** Requests up to the given number of messages, and returns the first. Interrupts are restored afterwards. */
    private @Nullable Delivery poll(int messages) {
        boolean continued = isPollContinued();
        long previousToken = latestToken;
        Uninterruptibly.awaitCondition(this, () -> hasAnswerElseRequest(messages), Long.MAX_VALUE);
        Delivery next = next();
        // Neither an expired message nor an empty answer to an earlier poll proves that no message is available now.
        return next == null && (continued || latestToken != previousToken) && !isEnded() ? poll(messages) : next;
    }

    private boolean hasAnswerElseRequest(int messages) {
        if (isEnded() || !inbox.isEmpty()) {
            return true;
        }
        requestMessages(Request.POLL, messages);
        return false;
    }

    /** After a time-out the owner is asked once more, and then waits for the sends that are due. A bean only lingers, and waits for none. */
    @Override
    public synchronized @Nullable Delivery take(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        long sendWaitNanos =
                isBean ? 0 : SendBarrier.of(owner.link()).waitAtOwner().toNanos();
        boolean waits = !timeout.isZero();
        Receive timed = isBean ? Receive.PUSH : Receive.timed();
        receive = waits ? timed.waiting() : Receive.poll();
        long pollNanos = Math.max(MIN_POLL_NANOS, waits ? timeout.toNanos() : sendWaitNanos);
        if (!prefetchOnAck) {
            awaitArrival(Request.POLL, System.nanoTime() + pollNanos);
        }
        Delivery next = next();
        while (next == null && awaitArrival(Request.WAIT, deadlineNanos)) {
            next = next();
        }
        if (next == null && isAnswered && waits && sendWaitNanos > Math.max(0, timeout.toNanos())) {
            receive = timed;
            next = awaitArrival(Request.POLL, System.nanoTime() + sendWaitNanos) ? next() : null;
        }
        if (next == null && !prefetchOnAck && wakeUp == null) {
            withdraw();
        }
        return next;
    }

    private boolean awaitArrival(Request wanted, long deadlineNanos) {
        try {
            while (!isEnded() && inbox.isEmpty() && deadlineNanos - System.nanoTime() > 0) {
                requestMessages(wanted, 1);
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
            return !isEnded() && !inbox.isEmpty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void requestMessages(Request wanted, int messages) {
        if (request != wanted && request != Request.POLL) {
            if (wanted == Request.POLL) {
                // The caller waits for the answer itself. A wake-up left from an earlier wait would make it poll in an
                // endless loop.
                wakeUp = null;
                isAnswered = false;
            }
            request = wanted;
            requested = messages;
            takenCount = 0;
            inbox.grant(messages, wanted == Request.POLL, prefetchOnAck, receive);
        }
    }

    private @Nullable Delivery next() {

        Arrival arrival = isEnded() ? null : inbox.poll();
        lastNotice = arrival == null ? null : arrival.notice();
        if (arrival == null) {
            return null;
        }
        isAnswered = true;
        if (request != Request.POLL || lastNotice != Notice.DELIVERY || ++takenCount == requested) {
            request = Request.NONE;
        }
        if (lastNotice == Notice.READ_FAILED) {
            inbox.revoke();
            throw arrival.failure();
        }
        if (lastNotice != Notice.DELIVERY) {
            renewWait();
            return null;
        }
        DeliveryCopy delivery = new DeliveryCopy(this, owner.nextToken(), arrival.frame(), arrival.arrivedMillis());
        latestToken = delivery.token();
        unsettled.put(latestToken, delivery.withoutContent());
        // The owner dead-letters a message that has expired in the inbox.
        if (delivery.hasExpired(owner.clock.millis())) {
            apply(delivery, DeliveryAction.RELEASE);
            return null;
        }
        return delivery;
    }

    private boolean isPollContinued() {
        return request == Request.POLL && takenCount > 0;
    }

    @Override
    public boolean present(Delivery taken) {
        return present(taken, Command.PRESENT);
    }

    @Override
    public List<Delivery> presentAll(List<Delivery> taken) {
        return remote ? taken.stream().filter(this::present).toList() : presentAtOwner(taken);
    }

    private List<Delivery> presentAtOwner(List<Delivery> taken) {
        WireWriter command = Command.PRESENT_ALL.to(id).writeVarInt(taken.size());
        taken.forEach(each -> command.writeVarLong(((DeliveryCopy) each).handle()));
        return owner.callIfOpen(command)
                .map(flags ->
                        taken.stream().filter(each -> Codecs.FLAG.read(flags)).toList())
                .orElse(List.of());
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
        receive = Receive.PUSH;
        DeliveryCopy last = unsettled.get(previous.token());
        int likely = previousBatchSize > batchSize ? previousBatchSize - batchSize : batchSize;
        Delivery next = remote || last == null || last.needsDeliveryMark() ? null : poll(prefetchOnAck ? likely : 1);
        if (next == null || joinBatch(next, previous)) {
            return next;
        }
        apply(next, DeliveryAction.RELEASE);
        return null;
    }

    @Override
    public synchronized boolean joinBatch(Delivery taken, Delivery previous) {
        DeliveryCopy next = unsettled.get(taken.token());
        DeliveryCopy last = unsettled.get(previous.token());
        if (next == null || last == null || next.needsDeliveryMark()) {
            return false;
        }
        batchSize++;
        owner.send(Command.JOIN_BATCH.to(next.handle()).writeVarLong(last.handle()));
        return true;
    }

    private boolean present(Delivery taken, Command how) {
        WireWriter command;
        synchronized (this) {
            DeliveryCopy own = unsettled.get(taken.token());
            if (remote || own == null || isEnded() || !owner.link().isOpen()) {
                return remote && own != null && !own.hasExpired(owner.clock.millis());
            }
            command = how.to(own.handle());
            if (!own.needsDeliveryMark()) {
                owner.send(command);
                return true;
            }
        }
        return owner.callIfOpen(command).map(Codecs.FLAG::read).orElse(false);
    }

    /** Looking up an acknowledged delivery means that its transaction rolled back. Prefetching is then undone, so that it comes first. */
    @Override
    public synchronized @Nullable Delivery find(long token) {
        Delivery delivery = unsettled.get(token);
        if (delivery == null && prefetchOnAck) {
            withdraw();
            renewWait();
        }
        return delivery;
    }

    synchronized void acknowledged(long token) {
        unsettled.remove(token);
        if (prefetchOnAck && token == latestToken && request == Request.NONE) {
            request = Request.IMPLIED;
        }
    }

    @Override
    public synchronized void apply(Delivery delivery, DeliveryAction action) {
        if (action == DeliveryAction.FAIL) {
            fail(delivery.token(), Command.FAIL);
            return;
        }
        DeliveryCopy own = action.settles() ? removeUnsettled(delivery.token()) : unsettled.get(delivery.token());
        if (own != null) {
            owner.send(Command.APPLY.to(own.handle()).writeByte(action.ordinal()));
        }
        renewWait();
    }

    /** @param how {@link Command#FAIL} or {@link Command#REJECT} */
    synchronized PendingOutcome fail(long token, Command how) {
        DeliveryCopy own = removeUnsettled(token);
        PendingOutcome outcome = own == null ? PendingOutcome.done() : owner.settle(how.to(own.handle()));
        renewWait();
        return outcome;
    }

    /** Also withdraws an in-process consumer's credit, so that a message already on its way cannot overtake the returning one. */
    private @Nullable DeliveryCopy removeUnsettled(long token) {
        if (!remote) {
            withdraw();
        }
        return unsettled.remove(token);
    }

    @Override
    public void whenAvailable(Runnable callback) {
        synchronized (this) {
            if (!isEnded() && inbox.isEmpty() && !missedWakeUp) {
                wakeUp = callback;
                renewWait();
                return;
            }
            missedWakeUp = false;
        }
        run(callback);
    }

    private void renewWait() {
        if (!remote && wakeUp != null && !isEnded()) {
            requestMessages(Request.WAIT, 1);
        }
    }

    @Override
    public synchronized void cancelWait() {
        wakeUp = null;
        withdraw();
    }

    private void withdraw() {
        if (remote ? inbox.hasOpenGrant() : request != Request.NONE || prefetchOnAck) {
            revoke();
        }
    }

    /** The owner returns what it has prefetched whenever an in-process consumer's credit is revoked. */
    @Override
    public synchronized void releasePrefetched() {
        if (!remote && !isEnded()) {
            revoke();
        }
    }

    private void revoke() {
        inbox.revoke();
        lastNotice = null;
        request = Request.NONE;
        prefetchOnAck = false;
        notifyAll();
    }

    @Override
    public void whenClosed(Runnable callback) {
        synchronized (this) {
            onClosed = callback;
        }
        if (isEnded()) {
            stopped();
        }
    }

    @Override
    public void notified(Notice notice, WireReader frame) {
        synchronized (this) {
            if (!inbox.add(notice, frame)) {
                return;
            }
        }
        wake();
        if (memory != null) {
            memory.shrinkCaches();
        }
    }

    private void wake() {
        Runnable callback;
        synchronized (this) {
            callback = wakeUp;
            wakeUp = null;
            notifyAll();
        }
        run(callback);
    }

    /** A remote consumer's executor never blocks its caller, so the transport's thread can signal it directly. */
    private void run(@Nullable Runnable callback) {
        if (remote && callback != null) {
            callback.run();
        } else {
            owner.execute(callback);
        }
    }

    /** The flow or this session has closed. Called without the monitor, possibly more than once. */
    void stopped() {
        Runnable callback;
        synchronized (this) {
            withdraw();
            callback = onClosed;
        }
        if (memory != null) {
            memory.close();
        }
        run(callback);
        wake();
    }

    /** The unsettled deliveries stay known, so that a late acknowledgement is rejected instead of ignored. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            inbox.revoke();
            owner.send(Command.CLOSE_SESSION.to(id));
        }
        flow.remove(this);
        stopped();
    }
}
