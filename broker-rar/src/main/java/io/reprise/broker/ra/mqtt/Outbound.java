package io.reprise.broker.ra.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next message for a client. A subscription's retained messages follow everything published before it took effect, and
 * precede everything after. Used only on its session's executor.
 */
final class Outbound {
    private final SessionContext context;
    private final Routes routes;
    private final Sources sources;
    private final Transmitter transmitter;

    /** The retained messages still to be sent, by filter, oldest subscription first. */
    private final Map<String, Retained> retained = new LinkedHashMap<>();

    /** Retained messages that an earlier connection left unacknowledged. */
    private final Deque<MessageRef> interrupted = new ArrayDeque<>(0);

    private record Retained(Subscription subscription, LiveTap.Snapshots snapshots, String lastTopic) {}

    Outbound(SessionContext context, Routes routes, Sources sources, Transmitter transmitter) {
        this.context = context;
        this.routes = routes;
        this.sources = sources;
        this.transmitter = transmitter;
    }

    /** @param lostRights whether the access rules have removed a subscription, whose messages the engine will not deliver again */
    void restore(boolean lostRights) {
        SessionStore store = context.store();
        for (MessageRef message : transmitter.restore()) {
            if (message.isRetained()) {
                interrupted.add(message);
            } else if (!store.broker()
                            .administration(store.id().vpn())
                            .isQueued(SessionQueues.nameOf(store.id().clientId()), message.id(), message.replay())
                    || (lostRights && !mayRead(message))) {
                transmitter.abandon(message);
            }
        }
    }

    private boolean mayRead(MessageRef message) {
        Client client = context.client();
        return context.store()
                .broker()
                .redelivery()
                .messages(client.caller(), EndpointKind.QUEUE, SessionQueues.nameOf(client.id()))
                .content(message.id())
                .isPresent();
    }

    /** Starts sending the retained messages after {@code afterTopic}, the last one sent before; empty for all. */
    void sendRetained(Subscription subscription, LiveTap.Snapshots snapshots, String afterTopic) {
        if (!snapshots.isFinished()) {
            cancelRetained(subscription.filter().text());
            retained.put(subscription.filter().text(), new Retained(subscription, snapshots, afterTopic));
            sources.recheckBacklog();
        }
    }

    void cancelRetained(String filter) {
        Retained cancelled = retained.remove(filter);
        if (cancelled != null) {
            cancelled.snapshots().discard();
        }
    }

    void save(WorkUnit unit) {
        retained.forEach((filter, remaining) -> unit.change(context.store()
                .set(SessionStore.RETAINED + filter, remaining.lastTopic().getBytes(UTF_8))));
    }

    /** Returns whether anything was sent or skipped. */
    boolean step() {
        boolean canFetch = transmitter.isWritable() && context.client().socket().mayFetch();
        boolean live = canFetch && interrupted.isEmpty() && sendLive();
        boolean other = transmitter.hasRoom()
                && (interrupted.isEmpty()
                        ? sendQueued() || (canFetch && !live && sendNextRetained())
                        : canFetch && resendRetained());
        sources.request(transmitter.hasRoom());
        return live || other;
    }

    private boolean sendLive() {
        LiveEvent.Received received = sources.pollLive();
        if (received == null) {
            return false;
        }
        LiveMessage live = received.message();
        Routes.Match match = routes.match(live.message(), received.covers().orElseThrow());
        if (!match.subscriptions().isEmpty() && !(live.guaranteed() && match.queued())) {
            OutgoingPublish publish = prepare(
                    live.message(),
                    0,
                    OutgoingPublish.keepsRetain(live.message(), match.subscriptions()),
                    match.subscriptions(),
                    live.publishedMillis());
            if (publish != null) {
                transmitter.sendAtMostOnce(publish);
            }
        }
        return true;
    }

    private boolean sendQueued() {
        long throughMsgId = retained.isEmpty()
                ? Long.MAX_VALUE
                : firstRetained().snapshots().throughMsgId();
        Sources.PendingDelivery pending = sources.poll(next -> !next.isOwn()
                || next.delivery().replay() != 0
                || next.delivery().msgId() <= throughMsgId);
        if (pending == null) {
            return false;
        }
        Delivery delivery = pending.delivery();
        Message message = delivery.message();
        List<Subscription> matching = matching(pending);
        MessageRef ref = MessageRef.of(pending);
        OptionalInt resumedQos = transmitter.resumedQos(ref);
        // A message can expire while it waits behind retained messages [MQTT-3.3.2-5].
        if (resumedQos.isEmpty() && pending.releaseIfStale()) {
            return true;
        }
        boolean replayed = delivery.replay() != 0;
        OutgoingPublish publish = matching.isEmpty() && resumedQos.isEmpty()
                ? null
                : prepare(
                        message,
                        resumedQos.orElse(OutgoingPublish.qos(message, matching)),
                        !replayed && OutgoingPublish.keepsRetain(message, matching),
                        matching,
                        replayed ? context.nowMillis() : delivery.spooledTimeMillis());
        if (replayed && publish != null) {
            publish.markAsReplayed(delivery, context.client().packets());
        }
        transmitter.send(publish, ref, pending);
        return true;
    }

    private List<Subscription> matching(Sources.PendingDelivery pending) {
        if (!pending.isOwn()) {
            Subscription shared = requireNonNull(routes.get(pending.sharedFilter()));
            return routes.accepts(shared, pending.delivery().message()) ? List.of(shared) : List.of();
        }
        Routes.Match match =
                routes.match(pending.delivery().message(), pending.delivery().msgId());
        return match.queued() || pending.delivery().replay() != 0 ? match.subscriptions() : List.of();
    }

    private Retained firstRetained() {
        return retained.values().iterator().next();
    }

    private boolean sendNextRetained() {
        if (retained.isEmpty() || !sources.isOwnQueueWaiting()) {
            return false;
        }
        Retained first = firstRetained();
        Subscription subscription = first.subscription();
        LiveMessage snapshot = first.snapshots().next();
        if (snapshot != null
                && snapshot.message().topic().text().compareTo(first.lastTopic()) > 0
                && routes.accepts(subscription, snapshot.message())) {
            Message message = snapshot.message();
            List<Subscription> matching = List.of(subscription);
            transmitter.send(
                    prepare(
                            message,
                            OutgoingPublish.qos(message, matching),
                            true,
                            matching,
                            snapshot.publishedMillis()),
                    MessageRef.of(snapshot),
                    null);
            retained.put(
                    subscription.filter().text(),
                    new Retained(
                            subscription, first.snapshots(), message.topic().text()));
        }
        if (first.snapshots().isFinished()) {
            retained.remove(subscription.filter().text());
        }
        return true;
    }

    /**
     * Resends an unacknowledged retained message. One that has expired or was replaced is resent only if {@link ExpiryHolds}
     * has a copy, and then with no time left to live.
     */
    private boolean resendRetained() {
        MessageRef ref = interrupted.poll();
        if (ref == null) {
            return false;
        }
        LiveMessage snapshot = context.store()
                .broker()
                .vpn(context.store().id().vpn())
                .live()
                .snapshot(TopicName.of(ref.retainedTopic()))
                .filter(found -> MessageRef.of(found).equals(ref))
                .orElse(null);
        Message message = snapshot == null ? transmitter.holds().copyOf(ref).orElse(null) : snapshot.message();
        List<Subscription> matching =
                message == null ? List.of() : routes.match(message, 0).subscriptions();
        transmitter.send(
                message == null || matching.isEmpty()
                        ? null
                        : prepare(
                                message,
                                transmitter.resumedQos(ref).orElseThrow(),
                                true,
                                matching,
                                snapshot == null ? 0 : snapshot.publishedMillis()),
                ref,
                null);
        return true;
    }

    private @Nullable OutgoingPublish prepare(
            Message message, int qos, boolean retain, List<Subscription> matching, long publishedMillis) {
        return OutgoingPublish.of(
                message,
                qos,
                retain,
                matching,
                context.nowMillis() - publishedMillis,
                context.client().packets());
    }
}
