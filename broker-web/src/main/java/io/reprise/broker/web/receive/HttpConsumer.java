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
 * A consumer that is called over HTTP: one flow with one receiver. What it hands out is presented: it counts (spec 4.3). A receive that
 * waits holds no thread. Of several receives at a time the newest waits; the others are answered without messages, as their callers have
 * most likely gone. Thread-safe.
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

    /** Gathered for the first waiting receive. Confined to the receiver's callbacks. */
    private final List<Held> batch = new ArrayList<>();

    private long batchBytes;

    private boolean flowEnded;
    private long lastCalledMillis;
    private int calls;
    private @Nullable BrokerException end;

    /** What all consumers of a broker share. */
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

    /** What its client has and has not settled. */
    HeldMessages held() {
        return held;
    }

    PendingOutcome settle(Held message, Outcome outcome) {
        return receiver.settle(message.delivery().token(), outcome);
    }

    /**
     * Has a receive answered, now or when there is something, by an executor's thread.
     *
     * @throws BrokerException NOT_ALLOWED if its client has as much unsettled as it may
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

    /** Time has passed: receives may have waited long enough. Returns at once. */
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

    /** Makes the receiver call back. Without room, only the deadlines are checked. */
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

    /** Returns the receive to serve. Between batches that is the newest; older ones are answered without messages. */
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

    /** Whether it still waits: the end of the consumer answers whatever does. */
    private synchronized boolean leaves(Receive receive) {
        lastCalledMillis = clock.millis();
        return waiting.remove(receive);
    }

    private static BrokerException ofFault(RuntimeException fault) {
        return new BrokerException(ErrorCode.INTERNAL_ERROR, "internal error; see the server log", fault);
    }

    /** Messages that could not be written to their client: it has not seen them, and they return uncounted. */
    void notReached(List<Held> lost) {
        lost.stream().filter(held::withdraw).forEach(message -> settle(message, Outcome.RELEASE));
        request();
    }

    /**
     * A call begins; it ends with {@link #endCall}.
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
        request(); // what was settled may have made room
    }

    private void throwIfEnded() {
        if (end != null) {
            throw end;
        }
    }

    /** Whether nobody has called it for as long as it wants to be called. */
    synchronized boolean isIdle() {
        return waiting.isEmpty() && calls == 0 && clock.millis() - lastCalledMillis >= idleMillis;
    }

    /**
     * Ends it: what its client has and has not settled returns, counted. What is just being settled is settled first, so that nobody is
     * told that a message is accepted which comes again; then the last call ends the session. A second call does nothing.
     */
    void end(BrokerException reason) {
        end(reason, false);
    }

    /** The broker's lack of memory is no fault of the messages, so they return uncounted. */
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
