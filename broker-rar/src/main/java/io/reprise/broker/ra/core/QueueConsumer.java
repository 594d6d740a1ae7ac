package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.NetworkReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Delivers from a queue or a subscription, and keeps the deliveries that the client has not acknowledged. */
final class QueueConsumer extends CoreConsumer implements ConsumerHandler {
    private static final System.Logger LOG = SafeLogger.of(QueueConsumer.class);

    /** Turns the window into the engine's credit, which counts messages. The rest is revoked when the window is full. */
    private static final int TYPICAL_MESSAGE_BYTES = 1024;

    /** The engine limits the open deliveries from an endpoint, but not those of a live subscription. */
    private static final int MAX_OPEN_LIVE = 10_000;

    /** By delivery id, oldest first. */
    private final Map<Long, Sent> delivering = new LinkedHashMap<>();

    private final List<Runnable> afterDrain = new ArrayList<>(0);
    private volatile @Nullable NetworkReceiver receiver;

    /** The delivery whose body is being sent. Its acknowledgement waits until the client has all of it. */
    private long streamedId = NONE;

    private final List<Runnable> afterStream = new ArrayList<>(0);
    private boolean ignoresCredits;
    private boolean draining;
    private boolean ended;
    private boolean lastFailureUncounted;

    private record Sent(long token, int priority) {}

    QueueConsumer(CoreSession session, long id, SessionQueues.Bound<ConsumerFlow> bound) {
        super(session, id, bound.encoder());
        receiver = session.connection.receivers.attach(bound.source(), this);
    }

    NetworkReceiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    /** A forced delivery waits while the window is closed: the client has then got a message, or is about to return credit. */
    @Override
    void fetch() {
        if (draining) {
            return;
        }
        synchronized (this) {
            long roomBytes = roomBytes();
            if (roomBytes <= 0) {
                receiver().revokeCredit();
                return;
            }
            int wanted = (int) Math.max(1, roomBytes / TYPICAL_MESSAGE_BYTES);
            int credit = receiver().credit();
            if (credit <= wanted / 2) {
                receiver().addCredit(wanted - credit);
            }
        }
        long forcedDelivery = takeForcedDelivery();
        if (forcedDelivery != NONE) {
            drain(() -> completeForcedDelivery(forcedDelivery));
        }
    }

    /** Runs the action after every message that the engine passes on within the current credit has arrived here. */
    private void drain(Runnable then) {
        afterDrain.add(then);
        if (ended) {
            drained();
        } else if (!draining) {
            draining = true;
            receiver().drain(unused -> wire.execute(this::drained));
        }
    }

    private void drained() {
        draining = false;
        runAll(afterDrain);
    }

    private static void runAll(List<Runnable> waiting) {
        List<Runnable> actions = List.copyOf(waiting);
        waiting.clear();
        actions.forEach(Runnable::run);
    }

    @Override
    public void onDelivery(Delivery delivery) {
        if (!OutgoingMessage.canStream(delivery.message()) && !receiver().loadBodyOrSkip(delivery)) {
            return;
        }
        try {
            OutgoingMessage outgoing = receiver().encodeOrSkip(delivery, "the core protocol", () -> encode(delivery));
            if (outgoing == null) {
                return;
            }
            synchronized (this) {
                if (!hasRoom()) {
                    receiver().revokeCredit();
                }
            }
            wire.execute(() -> send(outgoing));
        } catch (RuntimeException | Error e) {
            onEnd(new FlowEnd(ErrorCode.INTERNAL_ERROR, "Message " + delivery.msgId() + " cannot be sent: " + e));
            throw e;
        }
    }

    @Override
    public void onIdle() {}

    @Override
    public void onError(RuntimeException cause) {
        LOG.log(RepeatedFailures.level(System.Logger.Level.WARNING, cause), "Delivery will be retried: " + cause);
    }

    @Override
    public void onEnd(FlowEnd end) {
        BrokerException cause = new BrokerException(end.code(), end.reason());
        wire.execute(() -> {
            if (streamsAcknowledgedBody()) {
                // Closing only the consumer would store the acknowledgement of a message whose body the client never
                // gets.
                session.connection.unavailable(cause);
            } else {
                fail(cause);
            }
        });
    }

    @Override
    boolean releaseIfStale(OutgoingMessage outgoing) {
        return receiver()
                .releaseIfStale(
                        outgoing.token,
                        outgoing.expirationMillis,
                        wire.context().clock());
    }

    @Override
    void sending(long deliveryId, OutgoingMessage outgoing) {
        streamedId = outgoing.isStreamed() ? deliveryId : NONE;
        if (!session.options.isPreAcknowledge()) {
            delivering.put(deliveryId, new Sent(outgoing.token, outgoing.priority()));
        }
        if (receiver().isLive() && delivering.size() > MAX_OPEN_LIVE) {
            delivering.remove(oldestDelivering());
        }
    }

    @Override
    void sent(OutgoingMessage outgoing) {
        if (session.options.isPreAcknowledge()) {
            acceptNow(outgoing.token);
        }
        endStream();
    }

    /** The attempt counts, or a damaged message would be offered for ever. */
    @Override
    void unreadable(OutgoingMessage outgoing, BrokerException cause) {
        if (cause.code() == ErrorCode.CORRUPT_BODY) {
            wire.log(
                    RepeatedFailures.level(System.Logger.Level.WARNING, cause),
                    "cannot receive message " + outgoing.msgId + ": " + CoreErrors.text(cause));
        }
        session.connection.order.track(receiver().settle(outgoing.token, Outcome.FAIL));
    }

    private void endStream() {
        streamedId = NONE;
        ignoresCredits = false;
        runAll(afterStream);
    }

    boolean streamsAcknowledgedBody() {
        return streamedId != NONE && !delivering.containsKey(streamedId);
    }

    /** Runs the action once no acknowledged body is being streamed. The client then waits for an answer, and returns no credit. */
    void whenBodyIsSent(Runnable action) {
        if (!streamsAcknowledgedBody()) {
            action.run();
        } else {
            ignoresCredits = true;
            afterStream.add(action);
            resume();
        }
    }

    @Override
    boolean ignoresCredits() {
        return ignoresCredits;
    }

    /**
     * Acknowledges a delivery, individually or with all before it. Returns false if the message has gone back to its endpoint.
     *
     * @param awaited takes the acknowledgements outside a transaction; null if the client does not wait for them
     */
    boolean acknowledge(
            long deliveryId, boolean individual, @Nullable Transaction transaction, @Nullable WorkUnit awaited) {
        if (!delivering.containsKey(deliveryId)) {
            return receiver().isLive();
        }
        List<Long> ids = individual
                ? List.of(deliveryId)
                : delivering.keySet().stream().takeWhile(id -> id <= deliveryId).toList();
        for (long acknowledged : ids) {
            long token = Objects.requireNonNull(delivering.remove(acknowledged)).token();
            if (transaction == null && acknowledged == streamedId) {
                afterStream.add(() -> acceptNow(token));
            } else if (transaction == null && awaited != null) {
                receiver().acknowledge(token, awaited);
            } else if (transaction == null) {
                session.connection.order.acceptances().add(receiver(), token, null);
            } else {
                transaction.acknowledge(receiver(), token, wire, receiver().isLive() ? 0 : wire.reserveEnlisted());
            }
        }
        return true;
    }

    /** Accepts outside a socket read, whose end would submit the acknowledgement. */
    private void acceptNow(long token) {
        session.connection.order.acceptances().add(receiver(), token, null);
        session.connection.order.flushAcceptances();
    }

    /** The engine decides by its own clock. Until then this consumer does not get the message again. */
    void expire(long deliveryId) {
        Sent sent = delivering.remove(deliveryId);
        if (sent != null) {
            receiver().apply(sent.token(), DeliveryAction.WITHHOLD);
        }
    }

    /** Returns the id of the oldest open delivery, or {@link Long#MAX_VALUE}. */
    long oldestDelivering() {
        return delivering.isEmpty()
                ? Long.MAX_VALUE
                : delivering.keySet().iterator().next();
    }

    @Override
    void pause() {
        super.pause();
        receiver().revokeCredit();
    }

    /** Pauses, and runs the action once no further message can arrive from the engine. */
    void stopDelivery(Runnable action) {
        pause();
        drain(action);
    }

    /** Returns all unacknowledged messages to their endpoint. Only the given delivery counts as an attempt. */
    void cancelDelivering(long failedId) {
        endStream();
        boolean counted = delivering.containsKey(failedId) && isFailureCounted(failedId);
        delivering.forEach((deliveryId, sent) -> {
            if (counted && deliveryId == failedId) {
                session.connection.order.track(receiver().settle(sent.token(), Outcome.FAIL));
            } else {
                receiver().settle(sent.token(), Outcome.RELEASE);
            }
        });
        delivering.clear();
        dropQueue().stream()
                .filter(outgoing -> !outgoing.isStarted() || session.options.isPreAcknowledge())
                .forEach(outgoing -> receiver().settle(outgoing.token, Outcome.RELEASE));
    }

    /**
     * The client's buffer is sorted by priority, so a later message may have been the one that failed. Nothing is counted then, and the
     * endpoint redelivers in the client's order. One that ignores priorities does not, so the next failure counts in any case.
     */
    private boolean isFailureCounted(long oldestId) {
        int priority = Objects.requireNonNull(delivering.get(oldestId)).priority();
        lastFailureUncounted =
                !lastFailureUncounted && delivering.values().stream().anyMatch(sent -> sent.priority() > priority);
        return !lastFailureUncounted;
    }

    @Override
    void close() {
        super.close();
        if (wire.isOpen()) {
            endStream();
        }
        receiver().close();
        delivering.clear();
        ended = true;
        drained();
    }
}
