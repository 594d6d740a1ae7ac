package io.reprise.broker.web.receive;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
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
 * A consumer that is polled over HTTP: one flow with one receiver. Every message that it returns is presented, and so
 * counts as a delivery attempt.
 *
 * <p>A waiting receive holds no thread. If several receives are pending, only the newest waits. The older ones get an
 * empty response, because their clients have most likely disconnected. Thread-safe.
 */
final class HttpConsumer implements ConsumerHandler {
    private static final System.Logger LOG = SafeLogger.of(HttpConsumer.class);

    /** A response is built in memory, which briefly takes several times its size. */
    private static final int RESPONSES_PER_BUDGET = 16;

    private final ConsumerKey key;
    private final long idleMillis;
    private final ConsumerFlow flow;
    private final CreditReceiver receiver;
    private final HeldMessages held;
    private final MemoryBudget budget;
    private final MemoryAccount memory;
    private final Runnable retry = this::request;

    private final InstantSource clock;
    private final Deque<Receive> waiting = new ArrayDeque<>();

    /** The messages collected for the first waiting receive. Confined to the receiver's callbacks. */
    private final List<Held> batch = new ArrayList<>();

    private long batchBytes;

    private boolean flowEnded;
    private long lastCalledMillis;
    private int calls;
    private @Nullable BrokerException end;

    /** The dependencies that all consumers of a broker share. */
    record Services(WebSettings limits, MemoryBudget budget, Executor executor, InstantSource clock) {}

    HttpConsumer(ConsumerKey key, ConsumerOptions options, ConsumerFlow flow, DeliverySettler vpn, Services services) {
        WebSettings limits = services.limits();
        this.key = key;
        this.idleMillis = options.idleTimeout().toMillis();
        this.flow = flow;

        this.budget = services.budget();
        this.memory =
                budget.open(MemoryUse.UNSETTLED, reason -> services.executor().execute(() -> shed(reason)));
        this.held =
                new HeldMessages(limits.maxUnsettledMessages(), limits.maxUnsettledMegabytes() * 1_000_000L, memory);

        this.clock = services.clock();
        this.lastCalledMillis = clock.millis();
        this.receiver = CreditReceiver.of(
                vpn, flow, flow.openSession(), services.executor(), this, WaitPolicy.until(this::isOverdue));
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
    HeldMessages held() {
        return held;
    }

    PendingOutcome settle(Held message, Outcome outcome) {
        return receiver.settle(message.delivery().token(), outcome);
    }

    /**
     * Queues a receive, which an executor thread completes when messages are available or its deadline passes.
     *
     * @throws BrokerException NOT_ALLOWED if the client has reached the limit of unsettled messages
     */
    void receive(Receive receive) {
        if (held.room() == 0) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "receive of consumer " + key.id(),
                    held.use(),
                    "fewer than " + WebSettings.MAX_UNSETTLED_MESSAGES.name() + " and "
                            + WebSettings.MAX_UNSETTLED_MEGABYTES.name() + ": settle some");
        }
        held.forgetSettled();
        synchronized (this) {
            throwIfEnded();
            waiting.add(receive);
        }
        request();
    }

    /** Triggers completion of the receives whose deadlines have passed. Does not block. */
    void tick() {
        if (hasPassedDeadline(receive -> true)) {
            request();
        }
    }

    /** A receive without a waiting time searches the whole backlog. */
    boolean isOverdue() {
        return hasPassedDeadline(Receive::waits);
    }

    private synchronized boolean hasPassedDeadline(Predicate<Receive> which) {
        long now = clock.millis();
        return waiting.stream().filter(which).anyMatch(receive -> receive.deadlineMillis() <= now);
    }

    /** Makes the receiver call back. If there is no capacity for another message, only the deadlines are checked. */
    private void request() {
        takeIfFlowEnded()
                .forEach(receive -> receive.refuse(new BrokerException(
                        ErrorCode.CONSUMER_ENDED,
                        "consumer " + key.id() + " was ended: "
                                + flow.end().map(FlowEnd::reason).orElse(""))));
        if (!isWaiting()) {
            return;
        }
        if (hasRoom()) {
            receiver.addCredit(1);
        } else {
            receiver.drain(this::onDrained);
        }
    }

    private boolean hasRoom() {
        return held.room() > 0 && memory.hasRoom(retry);
    }

    private synchronized List<Receive> takeIfFlowEnded() {
        List<Receive> taken = flowEnded ? List.copyOf(waiting) : List.of();
        taken.forEach(this::leaves);
        return taken;
    }

    @Override
    public void onDelivery(Delivery delivery) {
        receiver.revokeCredit();
        Receive receive = current();
        if (receive != null && hasRoom() && receiver.present(delivery.token())) {
            batch.add(held.add(delivery));
            batchBytes += delivery.message().sizeBytes();
            memory.relieve();
        } else {
            receiver.settle(delivery.token(), Outcome.RELEASE);
        }
        if (receive != null
                && (batch.size() >= receive.max() || batchBytes >= budget.limitBytes() / RESPONSES_PER_BUDGET)) {
            complete(receive, null);
        } else if (receive != null) {
            request();
        }
    }

    @Override
    public void onIdle() {
        Receive receive = current();
        if (receive != null && (!batch.isEmpty() || clock.millis() >= receive.deadlineMillis())) {
            complete(receive, null);
        }
    }

    private void onDrained(int unusedCredit) {
        if (!hasRoom()) {
            onIdle();
        } else {
            request();
        }
    }

    @Override
    public void onError(RuntimeException cause) {
        if (!(cause instanceof BrokerException)) {
            LOG.log(System.Logger.Level.ERROR, "consumer " + key + " can't receive", cause);
        }
        Receive receive = current();
        if (receive != null) {
            complete(receive, cause instanceof BrokerException refusal ? refusal : ofFault(cause));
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
        request();
    }

    /** Returns the receive to serve. Between batches that is the newest one, and older ones get an empty response. */
    private @Nullable Receive current() {
        Receive first;
        List<Receive> overtaken = new ArrayList<>();
        synchronized (this) {
            while (batch.isEmpty() && waiting.size() > 1) {
                overtaken.add(waiting.remove());
            }
            first = waiting.peek();
        }
        overtaken.forEach(receive -> answer(receive, List.of()));
        return first;
    }

    private void complete(Receive receive, @Nullable BrokerException refusal) {
        receiver.revokeCredit();
        List<Held> taken = List.copyOf(batch);
        batch.clear();
        batchBytes = 0;
        if (!leaves(receive)) {
            return;
        }
        if (taken.isEmpty() && refusal != null) {
            receive.refuse(refusal);
        } else {
            answer(receive, taken);
        }
        request();
    }

    private synchronized boolean isWaiting() {
        return !waiting.isEmpty();
    }

    private void answer(Receive receive, List<Held> taken) {
        try {
            receive.answer(taken);
        } catch (RuntimeException fault) {
            LOG.log(System.Logger.Level.ERROR, "cannot write the response of consumer " + key, fault);
            notReached(taken);
            receive.refuse(ofFault(fault));
        }
    }

    /**
     * Removes a receive from the waiting list. Returns false if it was not there, because ending the consumer has
     * already completed it.
     */
    private synchronized boolean leaves(Receive receive) {
        lastCalledMillis = clock.millis();
        return waiting.remove(receive);
    }

    private static BrokerException ofFault(RuntimeException fault) {
        return new BrokerException(ErrorCode.INTERNAL_ERROR, "internal error; see the server log", fault);
    }

    /** Returns messages that could not be written to the client, without counting an attempt. */
    void notReached(List<Held> lost) {
        lost.stream().filter(held::withdraw).forEach(message -> settle(message, Outcome.RELEASE));
        request();
    }

    /**
     * Marks the start of a request, which must be followed by {@link #endCall}.
     *
     * @throws BrokerException if the consumer has ended
     */
    synchronized void beginCall() {
        throwIfEnded();
        calls++;
        lastCalledMillis = clock.millis();
    }

    void endCall() {

        boolean last;
        synchronized (this) {
            calls--;
            lastCalledMillis = clock.millis();

            last = end != null && calls == 0;
        }
        if (last) {
            receiver.close();
        }
        request(); // a settlement may have freed capacity
    }

    private void throwIfEnded() {
        if (end != null) {
            throw end;
        }
    }

    /** Returns whether the idle timeout has passed without a request. */
    synchronized boolean isIdle() {
        return waiting.isEmpty() && calls == 0 && clock.millis() - lastCalledMillis >= idleMillis;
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
    private void shed(String reason) {
        end(new BrokerException(ErrorCode.CONSUMER_ENDED, "consumer " + key.id() + " was ended: " + reason), true);
    }

    private void end(BrokerException reason, boolean uncounted) {
        List<Receive> left;
        boolean called;
        synchronized (this) {
            if (end != null) {
                return;
            }
            end = reason;
            left = List.copyOf(waiting);
            waiting.clear();
            called = calls > 0;
        }
        if (uncounted) {
            notReached(held.all());
        }
        memory.close();
        flow.close();
        if (!called) {
            receiver.close();
        }
        left.forEach(receive -> receive.refuse(reason));
    }
}
