package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS;

import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttPublishVariableHeader;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.Publisher;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ClockLead;
import io.reprise.broker.model.spi.QueuedPublisher;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Publishes a client's messages, and acknowledges them in order once they are stored. Used only on its session's executor. */
final class Inbound {

    private final SessionContext context;
    private final Client client;
    private final Sources sources;
    private final Consumer<MqttException> close;
    private final Publisher publisher;
    private final String origin;
    private final OrderedActions replies = new OrderedActions();
    private final Map<Long, String> aliases = new HashMap<>();

    /** The QoS 2 packet ids that the client has not released. */
    private final Map<Integer, Receipt> receipts = new HashMap<>();

    private enum Receipt {
        UNDECIDED,
        STORED
    }

    Inbound(SessionContext context, Sources sources, Consumer<MqttException> close) {
        this.context = context;
        this.sources = sources;
        this.close = close;
        client = context.client();
        publisher = QueuedPublisher.eager(client::vpn, context.wire().blockingPool());
        origin = MessageMapping.origin(client.id());
    }

    void restore() {
        context.store()
                .read(SessionStore.INBOUND)
                .keySet()
                .forEach(id -> receipts.put(Integer.valueOf(id), Receipt.STORED));
    }

    boolean isBusy() {
        return !replies.isEmpty();
    }

    boolean isUndecided(int packetId) {
        return receipts.get(packetId) == Receipt.UNDECIDED;
    }

    /**
     * Handles a PUBLISH whose payload is a byte array. Receive Maximum is not enforced, because stock clients exceed it;
     * {@link ClientSocket} stops reading instead.
     */
    void publish(MqttMessage packet, int packetBytes) {
        MqttPublishVariableHeader header = (MqttPublishVariableHeader) packet.variableHeader();
        int qos = packet.fixedHeader().qosLevel().value();
        int id = header.packetId();
        String topic = topic(header);
        if (qos == 2 && receipts.containsKey(id)) {
            runInOrder(
                    packetBytes,
                    () -> reply(
                            MqttMessageType.PUBREC,
                            id,
                            receipts.containsKey(id) ? Reason.SUCCESS : Reason.UNSPECIFIED,
                            ""));
            return;
        }

        if (qos == 2) {
            receipts.put(id, Receipt.UNDECIDED);
        }
        try {
            PendingOutcome outcome =
                    topic.startsWith(ReplayCommand.RESERVED) && !topic.startsWith(ResponseTopics.PREFIX)
                            ? replay(topic, qos, (byte[]) packet.payload())
                            : submit(topic, packet, header);
            whenSettled(outcome, packetBytes, refusal -> confirm(qos, id, refusal));
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.OUTCOME_UNKNOWN) {
                throw e;
            }
            runInOrder(packetBytes, () -> confirm(qos, id, MqttException.of(e)));
        } catch (MqttException e) {
            runInOrder(packetBytes, () -> confirm(qos, id, e));
        }
    }

    private String topic(MqttPublishVariableHeader header) {
        long alias = new PacketProperties(header.properties()).number(TOPIC_ALIAS, -1);
        MqttException.require(
                alias != 0 && alias <= Packets.MAX_ALIASES,
                Reason.INVALID_TOPIC_ALIAS,
                "A topic alias must be from 1 to " + Packets.MAX_ALIASES);
        String topic = header.topicName().isEmpty() ? aliases.getOrDefault(alias, "") : header.topicName();
        MqttException.require(!topic.isEmpty(), Reason.PROTOCOL_ERROR, "PUBLISH has neither a topic nor a known alias");
        if (alias > 0) {
            aliases.put(alias, ResponseTopics.encode(ResponseTopics.decode(topic)));
        }
        return topic;
    }

    private PendingOutcome submit(String topic, MqttMessage packet, MqttPublishVariableHeader header) {
        int qos = packet.fixedHeader().qosLevel().value();
        Message message = MessageMapping.toMessage(
                        topic, qos, packet.fixedHeader().isRetain(), new PacketProperties(header.properties()), (byte[])
                                packet.payload())
                .origin(origin)
                .senderTimestampMillis(context.nowMillis())
                .build();
        if (qos == 0) {
            return publisher.publishDirect(message);
        }
        WorkUnit unit = WorkUnit.publishing(message);
        if (qos == 2 && context.isPersistent()) {
            // The message and its packet id are stored in one commit. After a crash, a retransmission is therefore
            // recognised if and only if the message was stored.
            context.store()
                    .fenced(unit)
                    .change(context.store().set(SessionStore.INBOUND + header.packetId(), SessionStore.PRESENT));
        }
        return publisher.submit(unit);
    }

    private PendingOutcome replay(String topic, int qos, byte[] payload) {
        MqttException.require(
                topic.equals(ReplayCommand.TOPIC),
                Reason.INVALID_TOPIC,
                "Topics under " + ReplayCommand.RESERVED + " are reserved, except " + ReplayCommand.TOPIC
                        + " and Response Topics");
        MqttException.require(qos > 0, Reason.IMPLEMENTATION_SPECIFIC, "A replay must be requested at QoS 1 or 2");
        MqttException.require(
                context.isPersistent(), Reason.IMPLEMENTATION_SPECIFIC, "A replay requires a persistent session");
        ReplayCommand.parse(payload)
                .startReplay(
                        sources.ownFlow(),
                        ClockLead.of(context.wire().broker())
                                .addTo(context.wire().clock()));
        return PendingOutcome.of(new CommitOutcome.Stored(0, 0));
    }

    private void confirm(int qos, int id, @Nullable MqttException refusal) {
        if (qos == 2 && refusal == null) {
            receipts.put(id, Receipt.STORED);
        } else if (qos == 2) {
            receipts.remove(id);
        }
        MqttMessageType type = qos == 1 ? MqttMessageType.PUBACK : MqttMessageType.PUBREC;
        if (refusal != null && (qos == 0 || !client.packets().version5())) {
            close.accept(refusal);
        } else if (refusal != null) {
            reply(type, id, refusal.reason(), refusal.text());
        } else if (qos > 0) {
            reply(type, id, Reason.SUCCESS, "");
        }
    }

    /** Handles a PUBREL. The client may reuse the id after PUBCOMP, so its record is deleted first. */
    void release(int id, int packetBytes) {
        Receipt receipt = receipts.remove(id);

        Runnable complete = () ->
                reply(MqttMessageType.PUBCOMP, id, receipt == null ? Reason.PACKET_ID_NOT_FOUND : Reason.SUCCESS, "");
        if (receipt == null || !context.isPersistent()) {
            runInOrder(packetBytes, complete);
            return;
        }
        whenSettled(
                publisher.submit(context.store()
                        .fenced(new WorkUnit())
                        .change(context.store().remove(SessionStore.INBOUND + id))),
                packetBytes,
                refusal -> {
                    if (refusal == null) {
                        complete.run();
                    } else {
                        close.accept(refusal);
                    }
                });
    }

    /**
     * Calls back in publish order with the rejection, or with null on success. An unknown outcome closes the
     * connection, so that the client sends again.
     */
    private void whenSettled(PendingOutcome pending, int packetBytes, Consumer<@Nullable MqttException> callback) {
        OrderedActions.Slot slot = replies.reserve();
        pending.whenSettled(
                context.executor(),
                outcome -> slot.complete(() -> {
                    if (outcome instanceof CommitOutcome.Unknown unknown) {
                        close.accept(MqttException.of(ErrorCode.OUTCOME_UNKNOWN, unknown.text()));
                    } else if (outcome instanceof CommitOutcome.Rejected fenced
                            && fenced.code() == ErrorCode.DELIVERY_LOST) {
                        close.accept(Session.eviction(Reason.UNAVAILABLE));
                    } else {
                        callback.accept(
                                outcome instanceof CommitOutcome.Rejected rejected
                                        ? MqttException.of(rejected.code(), rejected.text())
                                        : null);
                    }
                    client.socket().finished(packetBytes);
                }));
    }

    private void runInOrder(int packetBytes, Runnable action) {
        replies.reserve().complete(() -> {
            action.run();
            client.socket().finished(packetBytes);
        });
    }

    private void reply(MqttMessageType type, int id, Reason reason, String text) {
        client.socket().send(client.packets().reply(type, id, reason, text));
    }
}
