package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.delivery.SessionInbox.Arrival;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.forwarding.SinceLevel;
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
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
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

    /** Whether the inbox was dropped while the consumer was not waiting. It must run once more, because its credit went with the inbox. */
    private boolean missedDrop;

    private @Nullable Runnable wakeUp;
    private @Nullable Runnable onClosed;
    private Request request = Request.NONE;
    private boolean prefetchOnAck;
    private volatile boolean isBean;

    /** Whether the owner has been told that the receiving thread also polls in other sessions. */
    private boolean spansSessions;

    /** Whether the owner has answered the latest poll. */
    private boolean isAnswered;

    /** That of the message which the latest receive got. Used only by the receiving thread. */
    private @Nullable String latestMessageId;

    private long latestToken;

    /** False if the latest take was a {@link Poll}. */
    private boolean waits;

    /** How many messages the latest request asked for, and how many of them have been taken. */
    private int requested;

    private int takenCount;
    /** The start of the {@link Receive} that got the latest message. Used only by the receiving thread. */
    private OptionalLong servedReceive = OptionalLong.empty();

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
    public void request(int credit, boolean drain) {
        request(credit, drain, false);
    }

    @Override
    public void requestRestOfDrain(int credit) {
        request(credit, true, true);
    }

    private synchronized void request(int credit, boolean drain, boolean isAnswered) {
        if (credit == 0) {
            withdraw();
        } else if (!isEnded() && lastNotice != Notice.DRAINED && !inbox.hasGranted(credit, drain)) {
            inbox.grant(credit, drain, false, isAnswered);
        }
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
            missedDrop = wakeUp == null;
        }
        wake();
    }

    @Override
    public synchronized boolean requestReadAhead() {
        isBean = true;
        prefetchOnAck = true;
        return true;
    }

    /** The owner makes a {@link Poll} wait for the sends that precede it. The takes that complete a batch are sent as polls too. */
    @Override
    public @Nullable Delivery takeNow(BooleanSupplier timedOut) {
        OptionalLong start = remote ? OptionalLong.empty() : Receive.startOf(timedOut);
        if (start.isEmpty()) {
            return takeNow(timedOut, false);
        }
        reportIfThreadSpansSessions();
        boolean polls = Receive.isPoll(timedOut) || start.equals(servedReceive);
        Delivery next = takeNow(timedOut, polls);
        if (next == null && !polls && Receive.isLast(timedOut)) {
            next = takeLastIfAnswered();
        }
        if (next == null && hasWaitedForOwnSends(start.getAsLong())) {
            next = takeNow(timedOut, false);
        }
        if (next != null) {
            servedReceive = start;
        }
        return received(next);
    }

    private @Nullable Delivery takeLastIfAnswered() {
        long sendWaitNanos = sendWaitNanos();
        synchronized (this) {
            return sendWaitNanos > 0 && isAnswered ? takeLast(sendWaitNanos) : null;
        }
    }

    /** Returns how long the owner may make this session wait for this node's sends. A bean only lingers, and waits for none. */
    private long sendWaitNanos() {
        return isBean ? 0 : SendBarrier.of(owner.link()).waitAtOwner().toNanos();
    }

    /** Call it without the monitor. An owner that has not answered is not asked again. */
    private boolean hasWaitedForOwnSends(long startNanos) {
        synchronized (this) {
            if (!isClientThread()
                    || !isAnswered
                    || isEnded()
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
        }
        return flow.ownSends.await(startNanos, latestMessageId);
    }

    private @Nullable Delivery received(@Nullable Delivery taken) {
        if (taken != null) {
            latestMessageId = taken.message().messageId();
        }
        if (isClientThread()) {
            SendBarrier.of(owner.link()).sendBacks().received(flow.request.endpointName(), taken);
        }
        return taken;
    }

    /** Beans and HTTP consumers take on threads of the server. */
    private boolean isClientThread() {
        return !remote && !isBean && !flow.request.overHttp();
    }

    /** A credit of zero tells the owner so, and has no other effect. */
    private synchronized void reportIfThreadSpansSessions() {
        if (isClientThread()
                && owner.pollingThreads.spansSessions(flow.request)
                && !spansSessions
                && request == Request.NONE
                && !isEnded()) {
            spansSessions = true;
            inbox.grant(0, false, false, false);
        }
    }

    /** After a time-out the poll stays open, and its answer wakes the consumer. */
    private synchronized @Nullable Delivery takeNow(BooleanSupplier timedOut, boolean polls) {
        if (remote) {
            return lastNotice == Notice.DRAINED ? null : next();
        }
        waits = !polls;
        while (flow.selective
                && timedOut != NO_TIME_OUT
                && !isEnded()
                && !awaitArrival(Request.POLL, System.nanoTime() + TIMEOUT_CHECK_NANOS)) {
            if (timedOut.getAsBoolean() || Thread.currentThread().isInterrupted()) {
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

    @Override
    public @Nullable Delivery take(Duration timeout) {
        long startNanos = System.nanoTime();
        reportIfThreadSpansSessions();
        Delivery next = takeFromOwner(timeout, sendWaitNanos());
        if (next == null && hasWaitedForOwnSends(startNanos)) {
            next = takeFromOwner(Duration.ofNanos(1), 0);
        }
        return received(next);
    }

    /** The owner knows which sends concern the endpoint. After a time-out it is asked once more, if this node has sent lately. */
    private synchronized @Nullable Delivery takeFromOwner(Duration timeout, long sendWaitNanos) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        waits = !timeout.isZero();
        long pollNanos = Math.max(MIN_POLL_NANOS, waits ? timeout.toNanos() : sendWaitNanos);
        if (!prefetchOnAck) {
            awaitArrival(Request.POLL, System.nanoTime() + pollNanos);
        }
        Delivery next = next();
        while (next == null && awaitArrival(Request.WAIT, deadlineNanos)) {
            next = next();
        }
        if (next == null && isAnswered && waits && sendWaitNanos > timeout.toNanos()) {
            next = takeLast(sendWaitNanos);
        }
        if (next == null && !prefetchOnAck && wakeUp == null) {
            withdraw();
        }
        return next;
    }

    /** The owner knows a {@link LastTake} by a poll that replaces an open wait. */
    private @Nullable Delivery takeLast(long limitNanos) {
        if (inbox.isEmpty() && !isEnded()) {
            requestMessages(Request.WAIT, 1);
        }
        return awaitArrival(Request.POLL, System.nanoTime() + limitNanos) ? next() : null;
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
            inbox.grant(messages, wanted == Request.POLL, prefetchOnAck, waits);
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

    @SinceLevel(5)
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
        waits = true;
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
            if (!isEnded() && inbox.isEmpty() && !missedDrop) {
                wakeUp = callback;
                renewWait();
                return;
            }
            missedDrop = false;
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
