package io.reprise.broker.web.receive;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.SenderId;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.consumer.WaitPolicy;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.web.settings.WebSettings;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A consumer that is polled over HTTP: one flow with one receiver. Every message that it returns counts as a
 * delivery attempt.
 *
 * <p>A waiting receive holds no thread. If several receives are pending, only the newest waits. The older ones get an
 * empty response, because their clients have most likely disconnected. Thread-safe.
 */
final class HttpConsumer implements ConsumerHandler {
    private static final System.Logger LOG = SafeLogger.of(HttpConsumer.class);

    /** One response may use 1/16 of the memory budget, because building it briefly takes several times its size. */
    private static final int RESPONSES_PER_BUDGET = 16;

    private final ConsumerKey key;
    private final long idleMillis;
    private final ConsumerFlow flow;
    private final CreditReceiver receiver;
    private final UnsettledMessages unsettled;
    private final MemoryBudget budget;
    private final MemoryAccount memory;
    private final Runnable retry = this::requestDelivery;

    private final InstantSource clock;
    private final Deque<PendingReceive> waiting = new ArrayDeque<>();

    /** The messages collected for the first waiting receive. Confined to the receiver's callbacks. */
    private final ResponseBatch batch = new ResponseBatch();

    /** When the newest receive arrived. */
    private volatile long receiveStartNanos;

    private boolean flowEnded;
    private long lastCalledMillis;
    private int activeCalls;
    private @Nullable BrokerException endReason;

    /** The dependencies that all consumers of a broker share. */
    record Services(WebSettings limits, MemoryBudget budget, Executor executor, InstantSource clock) {}

    HttpConsumer(ConsumerKey key, ConsumerOptions options, ConsumerFlow flow, DeliverySettler vpn, Services services) {
        WebSettings limits = services.limits();
        this.key = key;
        this.idleMillis = options.idleTimeout().toMillis();
        this.flow = flow;

        this.budget = services.budget();
        this.memory =
                budget.open(MemoryUse.UNSETTLED, reason -> services.executor().execute(() -> endForMemory(reason)));
        this.unsettled = new UnsettledMessages(
                limits.maxUnsettledMessages(), limits.maxUnsettledMegabytes() * 1_000_000L, memory);

        this.clock = services.clock();
        this.lastCalledMillis = clock.millis();
        this.receiver = CreditReceiver.of(
                vpn,
                flow,
                flow.openSession(),
                services.executor(),
                this,
                WaitPolicy.until(this::isOverdue, this::nextTake));
    }

    /** A publish over HTTP returns after its commit, so a receive has no sends of its own to wait for. */
    private Receive nextTake() {
        Receive.Kind kind = hasPassedDeadline(receive -> true) ? Receive.Kind.POLL : Receive.Kind.TIMED;
        return new Receive(kind, SenderId.NONE, receiveStartNanos, Receive.NO_TIME_OUT);
    }

    ConsumerKey key() {
        return key;
    }

    MemoryBudget budget() {
        return budget;
    }

    boolean isActive() {
        return flow.isActive();
    }

    /** Returns the messages that the client has received but not settled. */
    UnsettledMessages unsettled() {
        return unsettled;
    }

    PendingOutcome settle(UnsettledMessage message, Outcome outcome) {
        return receiver.settle(message.delivery().token(), outcome);
    }

    /**
     * Queues a receive, which an executor thread completes when messages are available or its deadline passes.
     *
     * @throws BrokerException NOT_ALLOWED if the client has reached the limit of unsettled messages
     */
    void receive(PendingReceive receive) {
        if (unsettled.remainingCapacity() == 0) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "receive of consumer " + key.id(),
                    unsettled.describeUsage(),
                    "fewer than " + WebSettings.MAX_UNSETTLED_MESSAGES.name() + " and "
                            + WebSettings.MAX_UNSETTLED_MEGABYTES.name() + ": settle some");
        }
        unsettled.clearSettled();
        synchronized (this) {
            throwIfEnded();
            receiveStartNanos = System.nanoTime();
            waiting.add(receive);
        }
        requestDelivery();
    }

    /** Triggers completion of the receives whose deadlines have passed. Does not block. */
    void tick() {
        if (hasPassedDeadline(receive -> true)) {
            requestDelivery();
        }
    }

    /** Returns whether a receive has timed out, which interrupts a long selector search. One with no wait time is never interrupted. */
    boolean isOverdue() {
        return hasPassedDeadline(PendingReceive::waits);
    }

    private synchronized boolean hasPassedDeadline(Predicate<PendingReceive> filter) {
        long now = clock.millis();
        return waiting.stream().filter(filter).anyMatch(receive -> receive.deadlineMillis() <= now);
    }

    /** Makes the receiver call back. If there is no capacity for another message, only the deadlines are checked. */
    private void requestDelivery() {
        removeWaitingIfFlowEnded()
                .forEach(receive -> receive.fail(new BrokerException(
                        ErrorCode.CONSUMER_ENDED,
                        "consumer " + key.id() + " was ended: "
                                + flow.end().map(FlowEnd::reason).orElse(""))));
        if (!isWaiting()) {
            return;
        }
        if (hasCapacity()) {
            receiver.addCredit(1);
        } else {
            receiver.drain(this::onDrained);
        }
    }

    private boolean hasCapacity() {
        return unsettled.remainingCapacity() > 0 && memory.hasRoom(retry);
    }

    private synchronized List<PendingReceive> removeWaitingIfFlowEnded() {
        List<PendingReceive> removed = flowEnded ? List.copyOf(waiting) : List.of();
        removed.forEach(this::removeWaiting);
        return removed;
    }

    @Override
    public void onDelivery(Delivery delivery) {
        receiver.revokeCredit();
        PendingReceive receive = currentReceive();
        if (receive != null && hasCapacity() && !loadsBody(receive, delivery)) {
            return;
        }
        if (receive != null && hasCapacity() && batch.add(delivery, receiver, unsettled)) {
            memory.relieve();
        } else {
            receiver.settle(delivery.token(), Outcome.RELEASE);
        }
        if (receive != null
                && (batch.size() >= receive.maxMessages()
                        || batch.sizeBytes() >= budget.limitBytes() / RESPONSES_PER_BUDGET)) {
            complete(receive, null);
        } else if (receive != null) {
            requestDelivery();
        }
    }

    /** Returns false if the body cannot be loaded. The receive then ends, with the error unless it has other messages. */
    private boolean loadsBody(PendingReceive receive, Delivery delivery) {
        LargeBody largeBody = delivery.message().largeBody();
        if (largeBody != null && !batch.isEmpty()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            complete(receive, null);
            return false;
        }
        BrokerException unreadable = receiver.loadBody(delivery);
        if (unreadable != null) {
            complete(receive, unreadable);
        }
        return unreadable == null;
    }

    @Override
    public void onIdle() {
        PendingReceive receive = currentReceive();
        if (receive != null && (!batch.isEmpty() || clock.millis() >= receive.deadlineMillis())) {
            complete(receive, null);
        }
    }

    private void onDrained(int unusedCredit) {
        if (!hasCapacity()) {
            onIdle();
        } else {
            requestDelivery();
        }
    }

    @Override
    public void onError(RuntimeException cause) {
        if (!(cause instanceof BrokerException)) {
            LOG.log(System.Logger.Level.ERROR, "consumer " + key + " can't receive", cause);
        }
        PendingReceive receive = currentReceive();
        if (receive != null) {
            complete(receive, cause instanceof BrokerException error ? error : internalError(cause));
        }
    }

    @Override
    public void onEnd(FlowEnd cause) {
        if (flow.end().isEmpty()) {
            end(new BrokerException(cause.code(), cause.reason()));
            return;
        }
        if (!batch.isEmpty()) {
            onIdle();
        }
        synchronized (this) {
            flowEnded = true;
        }
        requestDelivery();
    }

    /** Returns the receive to serve: the one whose batch has begun, or else the newest. Older ones then get an empty response. */
    private @Nullable PendingReceive currentReceive() {
        PendingReceive first;
        List<PendingReceive> superseded = new ArrayList<>();
        synchronized (this) {
            while (batch.isEmpty() && waiting.size() > 1) {
                superseded.add(waiting.remove());
            }
            first = waiting.peek();
        }
        superseded.forEach(receive -> respond(receive, List.of()));
        return first;
    }

    private void complete(PendingReceive receive, @Nullable BrokerException error) {
        receiver.revokeCredit();
        boolean foundAny = !batch.isEmpty();
        BrokerException failure = error;
        try {
            batch.presentDeferred(receiver, unsettled);
        } catch (BrokerException e) {
            failure = e;
        }
        List<UnsettledMessage> messages = batch.finish();
        if (foundAny && messages.isEmpty() && failure == null) {
            requestDelivery(); // its messages were removed meanwhile, so the receive goes on
            return;
        }
        if (!removeWaiting(receive)) {
            return;
        }
        if (messages.isEmpty() && failure != null) {
            receive.fail(failure);
        } else {
            respond(receive, messages);
        }
        requestDelivery();
    }

    private synchronized boolean isWaiting() {
        return !waiting.isEmpty();
    }

    private void respond(PendingReceive receive, List<UnsettledMessage> messages) {
        try {
            receive.respond(messages);
        } catch (RuntimeException fault) {
            LOG.log(System.Logger.Level.ERROR, "cannot write the response of consumer " + key, fault);
            releaseUndelivered(messages);
            receive.fail(internalError(fault));
        }
    }

    /** Removes a waiting receive. Returns false if ending the consumer has already completed it. */
    private synchronized boolean removeWaiting(PendingReceive receive) {
        lastCalledMillis = clock.millis();
        return waiting.remove(receive);
    }

    private static BrokerException internalError(RuntimeException fault) {
        return new BrokerException(ErrorCode.INTERNAL_ERROR, "internal error; see the server log", fault);
    }

    /** Returns messages that could not be written to the client, without counting an attempt. */
    void releaseUndelivered(List<UnsettledMessage> messages) {
        messages.stream().filter(unsettled::withdraw).forEach(message -> settle(message, Outcome.RELEASE));
        requestDelivery();
    }

    /** Marks the start of a request, which {@link #endCall} must follow. Throws if the consumer has ended. */
    synchronized void beginCall() {
        throwIfEnded();
        activeCalls++;
        lastCalledMillis = clock.millis();
    }

    void endCall() {

        boolean last;
        synchronized (this) {
            activeCalls--;
            lastCalledMillis = clock.millis();

            last = endReason != null && activeCalls == 0;
        }
        if (last) {
            receiver.close();
        }
        requestDelivery(); // a settlement may have freed capacity
    }

    private void throwIfEnded() {
        if (endReason != null) {
            throw endReason;
        }
    }

    /** Returns whether the idle timeout has passed without a request. */
    synchronized boolean isIdle() {
        return waiting.isEmpty() && activeCalls == 0 && clock.millis() - lastCalledMillis >= idleMillis;
    }

    /**
     * Ends the consumer. Its unsettled messages return to the endpoint, and their attempts are counted. Settlements in
     * progress finish first, so that a message reported as accepted is never redelivered; the last running request then
     * closes the receiver. Idempotent.
     */
    void end(BrokerException reason) {
        end(reason, false);
    }

    /** Ends the consumer to free memory. The messages did not cause the failure, so their attempts are not counted. */
    private void endForMemory(String reason) {
        end(new BrokerException(ErrorCode.CONSUMER_ENDED, "consumer " + key.id() + " was ended: " + reason), true);
    }

    private void end(BrokerException reason, boolean uncounted) {
        List<PendingReceive> pending;
        boolean callInProgress;
        synchronized (this) {
            if (endReason != null) {
                return;
            }
            endReason = reason;
            pending = List.copyOf(waiting);
            waiting.clear();
            callInProgress = activeCalls > 0;
        }
        if (uncounted) {
            releaseUndelivered(unsettled.all());
        }
        memory.close();
        flow.close();
        if (!callInProgress) {
            receiver.close();
        }
        pending.forEach(receive -> receive.fail(reason));
    }
}
