package io.reprise.broker.ra.mqtt;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.NetworkReceiver;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MessageMemory;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sources of a connection's messages: its own queue, the queues of its shared subscriptions, and a live
 * subscription, which has no queue ({@link LiveTap}). Each queue gets one credit at a time, so that no message is read
 * before the client can take it. Used only on its session's executor.
 */
final class Sources {
    /** The key of the session's own queue. Other queues are keyed by the filter of their shared subscription. */
    static final String OWN_QUEUE = "";

    private static final System.Logger LOG = SafeLogger.of(Sources.class);

    private final SessionContext context;
    private final Consumer<MqttException> close;
    private final Map<String, Source> bound = new LinkedHashMap<>(2);
    private final List<Source> retired = new ArrayList<>(0);
    private final Deque<PendingDelivery> buffered = new ArrayDeque<>(1);
    private @Nullable NetworkReceivers connection;
    private @Nullable LiveTap tap;

    /** A delivery that has not been settled. */
    record PendingDelivery(Source source, Delivery delivery) {
        boolean isOwn() {
            return source.filter.equals(OWN_QUEUE);
        }

        int sizeBytes() {
            return MessageMemory.bytes(delivery.message());
        }

        PendingDelivery withoutContent() {
            return new PendingDelivery(source, delivery.withoutContent());
        }

        String sharedFilter() {
            return source.filter;
        }

        /** Keeps a lost connection from counting as a failed attempt, because a QoS 2 delivery is resumed. */
        void exempt() {
            source.receiver.apply(delivery.token(), DeliveryAction.EXEMPT);
        }

        void acknowledge(WorkUnit unit) {
            unit.acknowledge(delivery);
            source.unsettledCount--;
        }

        /** Returns the message to its queue if it has expired or was removed while it waited, and returns whether it did. */
        boolean releaseIfStale() {
            boolean stale = !source.receiver.present(delivery.token());
            if (stale) {
                release();
            }
            return stale;
        }

        private void release() {
            source.receiver.settle(delivery.token(), Outcome.RELEASE);
            source.unsettledCount--;
        }
    }

    Sources(SessionContext context, Consumer<MqttException> close) {
        this.context = context;
        this.close = close;
    }

    void bind(String filter, String queue) {
        if (bound.containsKey(filter)) {
            return;
        }
        Client client = context.client();
        if (connection == null) {
            connection = client.socket().openReceivers(client.vpn(), context.executor());
        }
        ConsumerFlow flow = context.wire()
                .broker()
                .redelivery()
                .bindFlow(client.caller(), new BindRequest(EndpointKind.QUEUE, queue, client.id()));
        try {
            bound.put(filter, new Source(filter, flow, connection));
        } catch (RuntimeException e) {
            flow.close();
            throw e;
        }
    }

    private MemoryAccount memory() {
        return context.client().socket().memory();
    }

    /** Stops a shared subscription. Its flow stays until the client has acknowledged what it was sent [MQTT-3.10.4-3]. */
    void retire(String filter) {
        Source source = bound.remove(filter);
        if (source != null) {
            source.active = false;
            source.receiver.revokeCredit();
            List<PendingDelivery> unsent = buffered.stream()
                    .filter(each -> each.source().equals(source))
                    .toList();
            buffered.removeAll(unsent);
            unsent.forEach(each -> memory().release(each.sizeBytes()));
            unsent.forEach(PendingDelivery::release);
            retired.add(source);
        }
    }

    /** Unbinds retired flows. Their acknowledgements must have been submitted. */
    void closeFinished() {
        retired.removeIf(source -> {
            if (source.unsettledCount == 0) {
                source.receiver.close();
                source.flow.close();
            }
            return source.unsettledCount == 0;
        });
    }

    ConsumerFlow ownFlow() {
        return requireNonNull(bound.get(OWN_QUEUE)).flow;
    }

    /** Sets the filters of the live subscription. For QoS 1 and 2 subscriptions it supplies only direct messages. */
    LiveTap.Snapshots tap(Collection<Subscription> subscriptions, List<TopicFilter> snapshots) {
        if (tap == null) {
            tap = context.client().vpn().live().openTap(context.client().id(), context.executor()::wake);
        }
        List<TopicFilter> all = new ArrayList<>();
        List<TopicFilter> directOnly = new ArrayList<>();
        subscriptions.stream()
                .filter(each -> !each.filter().isShared())
                .forEach(each -> (each.isQueued() ? directOnly : all)
                        .addAll(each.filter().filters()));
        return tap.change(all, directOnly, snapshots);
    }

    LiveEvent.@Nullable Received pollLive() {
        return tap == null ? null : tap.poll();
    }

    /** Takes the first delivery that may be sent now. */
    @Nullable
    PendingDelivery poll(Predicate<PendingDelivery> isDue) {
        for (Iterator<PendingDelivery> all = buffered.iterator(); all.hasNext(); ) {
            PendingDelivery next = all.next();
            if (isDue.test(next)) {
                all.remove();
                memory().release(next.sizeBytes());
                next.source().hasBuffered = false;
                return next;
            }
        }
        return null;
    }

    /**
     * Returns whether the session's own queue has delivered its next message, or has been found empty since {@link
     * #recheckBacklog}.
     */
    boolean isOwnQueueWaiting() {
        Source own = bound.get(OWN_QUEUE);
        return own == null || own.hasBuffered || (own.idle && !(own.lastDoubted && own.unsettledCount > 0));
    }

    void recheckBacklog() {
        Source own = bound.get(OWN_QUEUE);
        if (own != null) {
            own.idle = false;
            own.request(false);
        }
    }

    /** Grants or revokes the credit of all queues. */
    void request(boolean grantCredit) {
        for (Source source : bound.values()) {
            source.request(grantCredit);
        }
    }

    void close(CloseReason reason) {
        if (tap != null) {
            tap.close();
        }
        List.copyOf(bound.keySet()).forEach(this::retire);
        if (connection != null) {
            switch (reason) {
                case CLIENT_CLOSED -> connection.end(ConnectionEnd.CLOSED);
                case CONNECTION_LOST, TIMEOUT, TAKEN_OVER, PROTOCOL_ERROR -> connection.end(ConnectionEnd.LOST);
                default -> connection.end(ConnectionEnd.ABORTED);
            }
        }
        retired.forEach(source -> source.flow.close());
    }

    /** One bound queue. */
    final class Source implements ConsumerHandler {
        private final String filter;
        private final ConsumerFlow flow;
        private final NetworkReceiver receiver;
        private boolean active = true;
        private boolean hasCredit;
        private boolean hasBuffered;
        private boolean idle;

        /**
         * Whether the last delivery may have had an uncounted attempt. While such a delivery is unsettled, the engine
         * may withhold the rest of the backlog.
         */
        private boolean lastDoubted;

        private int unsettledCount;

        private Source(String filter, ConsumerFlow flow, NetworkReceivers remote) {
            this.filter = filter;
            this.flow = flow;
            receiver = remote.attach(flow, this);
        }

        private void request(boolean grantCredit) {
            if (grantCredit && !hasCredit && !hasBuffered) {
                hasCredit = true;
                receiver.addCredit(1);
            } else if (!grantCredit && hasCredit) {
                hasCredit = receiver.revokeCredit() == 0;
            }
        }

        @Override
        public void onDelivery(Delivery delivery) {
            BrokerException unreadable = receiver.loadBody(delivery);
            hasCredit = false;
            if (unreadable != null) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "MQTT client ''{0}'': {1}",
                        context.client().id(),
                        unreadable.getMessage());
                request(active);
                return;
            }
            if (context.client().packets().version5() && !encodesProperties(delivery)) {
                hasCredit = true;
                request(active);
                return;
            }
            hasBuffered = true;
            idle = false;
            lastDoubted = delivery.doubted();
            unsettledCount++;
            PendingDelivery next = new PendingDelivery(this, delivery);
            if (active) {
                buffered.add(next);
                memory().add(next.sizeBytes());
            } else {
                next.release();
            }
        }

        private boolean encodesProperties(Delivery delivery) {
            return receiver.encodeOrSkip(
                            delivery,
                            "MQTT",
                            () -> PublishContent.of(delivery.message()).properties())
                    != null;
        }

        @Override
        public void onIdle() {
            idle = true;
        }

        @Override
        public void onError(RuntimeException cause) {
            LOG.log(RepeatedFailures.level(System.Logger.Level.WARNING, cause), "Delivery will be retried: " + cause);
        }

        @Override
        public void onEnd(FlowEnd end) {
            if (active) {
                close.accept(MqttException.of(end.code(), end.reason()));
            }
        }
    }
}
