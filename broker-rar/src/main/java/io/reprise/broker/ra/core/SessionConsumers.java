package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.WorkUnit;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.DisconnectConsumerMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionAcknowledgeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionBindingQueryResponseMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionConsumerCloseMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionConsumerFlowCreditMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionCreateConsumerMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionExpireMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionForceConsumerDelivery;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionIndividualAcknowledgeMessage;

/** A session's consumers and browsers. */
final class SessionConsumers {
    /** The client keeps only its latest response, so it needs time to log one before the next arrives. */
    private static final long LOG_DELAY_MILLIS = 250;

    private final CoreSession session;
    private final RequestOrder order;
    private final Map<Long, CoreConsumer> consumers = new HashMap<>();

    /** Why the broker has ended the consumers that the client has not closed yet. */
    private final Map<Long, String> dropReasons = new HashMap<>(0);

    private boolean started;

    SessionConsumers(CoreSession session) {
        this.session = session;
        order = session.connection.order;
    }

    int size() {
        return consumers.size() + dropReasons.size();
    }

    void create(SessionCreateConsumerMessage request) {
        long id = request.getID();
        session.connection.requireRoomForConsumer();
        if (consumers.containsKey(id) || dropReasons.containsKey(id)) {
            throw new BrokerException(ErrorCode.ALREADY_EXISTS, "The session already has consumer " + id);
        }
        if (request.isBrowseOnly()) {
            open(request, () -> session.queues.browse(request), bound -> new BrowsingConsumer(session, id, bound));
        } else {
            open(request, () -> session.queues.bind(request), bound -> new QueueConsumer(session, id, bound));
        }
    }

    private <T> void open(
            SessionCreateConsumerMessage request,
            Supplier<SessionQueues.Bound<T>> bind,
            Function<SessionQueues.Bound<T>, CoreConsumer> create) {
        order.runBlocking(
                bind,
                bound -> {
                    try {
                        CoreConsumer consumer = create.apply(bound);
                        consumers.put(consumer.id, consumer);
                        if (!started) {
                            consumer.pause();
                        }
                        session.respond(request, bound.description());
                    } catch (BrokerException e) {
                        order.wire().runBlocking(() -> session.queues.closeFlow(request.getID()));
                        session.refuse(request, e);
                    }
                },
                cause -> session.refuse(request, cause));
    }

    void close(SessionConsumerCloseMessage request) {
        CoreConsumer consumer = consumers.remove(request.getConsumerID());
        if (consumer != null) {
            consumer.close();
        }
        Runnable finish = () -> session.run(request, () -> session.queues.closeFlow(request.getConsumerID()));
        String reason = dropReasons.remove(request.getConsumerID());
        session.connection.chargeConsumers(0);
        if (reason == null) {
            finish.run();
        } else {
            // The client swallows an exception here, but logs a response of the wrong type and goes on waiting.
            session.write(new SessionBindingQueryResponseMessage(
                    false, List.of(SimpleString.of("The broker closed a consumer. " + reason))));
            order.wire().schedule(Duration.ofMillis(LOG_DELAY_MILLIS), finish);
            session.connection.closeIfUnused(reason);
        }
    }

    /** Makes the client close a consumer. The packet has no room for a reason, so {@link #close} gives it. */
    void drop(long consumerId, BrokerException cause) {
        order.wire().log(System.Logger.Level.INFO, "lost a consumer: " + CoreErrors.text(cause));
        consumers.remove(consumerId);
        dropReasons.put(consumerId, CoreErrors.text(cause));
        session.write(new DisconnectConsumerMessage(consumerId));
    }

    /** A client may still send credit for a consumer that it has closed. */
    void receiveCredits(SessionConsumerFlowCreditMessage request) {
        CoreConsumer consumer = consumers.get(request.getConsumerID());
        if (consumer != null) {
            consumer.receiveCredits(request.getCredits());
        }
    }

    /** Waits for the connection's earlier sends, so that the client finds them. */
    void forceDelivery(SessionForceConsumerDelivery request) {
        CoreConsumer consumer = consumers.get(request.getConsumerID());
        if (consumer != null) {
            order.afterAll(() -> consumer.forceDelivery(request.getSequence()));
        }
    }

    void acknowledge(SessionAcknowledgeMessage request) {
        acknowledge(request, request.getConsumerID(), request.getMessageID(), false);
    }

    void acknowledge(SessionIndividualAcknowledgeMessage request) {
        acknowledge(request, request.getConsumerID(), request.getMessageID(), true);
    }

    /** A message that is no longer open is delivered again, so a transaction that has processed it must not commit. */
    private void acknowledge(Packet request, long consumerId, long deliveryId, boolean individual) {
        Transaction transaction = session.transactions.forAcknowledgement();
        WorkUnit awaited = session.requiresResponse(request) ? new WorkUnit() : null;
        boolean open = consumers.get(consumerId) instanceof QueueConsumer consumer
                && consumer.acknowledge(deliveryId, individual, transaction, awaited);
        if (!open && transaction != null && !session.options.isAutoCommitSends()) {
            transaction.markRollbackOnly(
                    new BrokerException(ErrorCode.DELIVERY_LOST, "A received message has gone back to its endpoint"));
        }
        if (awaited != null) {
            order.acknowledge(awaited, () -> session.done(request));
        }
    }

    void expire(SessionExpireMessage request) {
        if (consumers.get(request.getConsumerID()) instanceof QueueConsumer consumer) {
            consumer.expire(request.getMessageID());
        }
    }

    void start() {
        started = true;
        consumers.values().forEach(CoreConsumer::start);
    }

    void pause() {
        started = false;
        consumers.values().forEach(CoreConsumer::pause);
    }

    void resume() {
        consumers.values().forEach(CoreConsumer::resume);
    }

    /**
     * Takes back the messages that the client has dropped from its buffers.
     *
     * @param oldestFailed whether the application was processing the oldest, which then counts as an attempt
     * @param rollBack returns the acknowledged messages, while no consumer of the session can take any
     * @param then runs when all are requeued
     */
    void cancelDeliveries(boolean oldestFailed, Runnable rollBack, Runnable then) {
        List<QueueConsumer> all = queueConsumers();
        Runnable resumeReading = order.hold();
        inTurn(all.iterator(), QueueConsumer::stopDelivery, () -> {
            rollBack.run();
            long oldest = all.stream()
                    .mapToLong(QueueConsumer::oldestDelivering)
                    .min()
                    .orElse(CoreConsumer.NONE);
            all.forEach(consumer -> consumer.cancelDelivering(oldestFailed ? oldest : CoreConsumer.NONE));
            order.afterAll(() -> {
                then.run();
                if (started) {
                    start();
                }
                resumeReading.run();
            });
        });
    }

    /** Runs an action that may commit acknowledgements, once the client has the whole of each acknowledged message. */
    void whenBodiesAreSent(Runnable action) {
        List<QueueConsumer> streaming = queueConsumers().stream()
                .filter(QueueConsumer::streamsAcknowledgedBody)
                .toList();
        Runnable resumeReading = streaming.isEmpty() ? () -> {} : order.hold();
        inTurn(streaming.iterator(), QueueConsumer::whenBodyIsSent, () -> {
            action.run();
            resumeReading.run();
        });
    }

    private List<QueueConsumer> queueConsumers() {
        return consumers.values().stream()
                .filter(QueueConsumer.class::isInstance)
                .map(QueueConsumer.class::cast)
                .toList();
    }

    private static void inTurn(
            Iterator<QueueConsumer> rest, BiConsumer<QueueConsumer, Runnable> wait, Runnable action) {
        if (rest.hasNext()) {
            wait.accept(rest.next(), () -> inTurn(rest, wait, action));
        } else {
            action.run();
        }
    }

    void stopAll() {
        List.copyOf(consumers.values()).forEach(CoreConsumer::close);
        consumers.clear();
    }
}
