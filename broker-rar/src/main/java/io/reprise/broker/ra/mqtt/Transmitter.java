package io.reprise.broker.ra.mqtt;

import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sender's side of the QoS 1 and 2 handshakes [MQTT 5 §4.3]. Used only on its session's executor.
 *
 * <p>In a persistent session, a QoS 2 packet id is stored before PUBLISH, and the acknowledgement before PUBREL. A QoS 1 packet id is
 * derived from the message id, so it survives a crash without a commit; it is stored first only if the derived id was in use.
 */
final class Transmitter {
    private static final int MAX_IN_FLIGHT = 1024;
    private static final long MAX_WAITING_BYTES = 1 << 20;

    /** MQTT 3.1.1 has no Receive Maximum. With this many unfinished, Mosquitto confirms further messages and drops them. */
    private static final int MAX_QOS_2_IN_VERSION_3 = 20;

    private final SessionContext context;
    private final Client client;
    private final Consumer<MqttException> close;
    private final Map<Integer, InFlightPublish> inFlight = new HashMap<>();
    private final List<InFlightPublish> interrupted = new ArrayList<>(0);

    /** The packet ids for which this connection has sent PUBLISH at QoS 2 or PUBREL, and awaits PUBCOMP. */
    private final Set<Integer> unfinishedAtQos2 = new HashSet<>(0);

    private final Map<String, Integer> aliases = new HashMap<>();
    private final OrderedActions packets = new OrderedActions();
    private final ExpiryHolds holds;
    private WorkUnit unit = new WorkUnit();
    private List<Runnable> afterCommit = new ArrayList<>(0);
    private long sequence;
    private long waitingBytes;

    Transmitter(SessionContext context, Consumer<MqttException> close) {
        this.context = context;
        this.client = context.client();
        this.close = close;
        holds = new ExpiryHolds(context.store());
    }

    /** Sends the outstanding PUBRELs again, and returns the messages to publish again, in their order [MQTT-4.4.0-1]. */
    List<MessageRef> restore() {
        holds.restore();
        context.store().read(SessionStore.OUTBOUND).entrySet().stream()
                .map(each -> InFlightPublish.decode(Integer.parseInt(each.getKey()), each.getValue()))
                .sorted(Comparator.comparingLong(flight -> flight.sequence))
                .forEachOrdered(flight -> {
                    inFlight.put(flight.packetId, flight);
                    sequence = flight.sequence;
                    if (flight.state == InFlightPublish.State.RELEASED) {
                        unfinishedAtQos2.add(flight.packetId);
                        sendRelease(flight.packetId, Reason.SUCCESS, false);
                    } else {
                        interrupted.add(flight);
                    }
                });
        return interrupted.stream().map(flight -> flight.message).toList();
    }

    ExpiryHolds holds() {
        return holds;
    }

    boolean isWritable() {
        return waitingBytes < MAX_WAITING_BYTES && client.socket().isWritable();
    }

    /** Whether another QoS 1 or 2 message may be sent. */
    boolean hasRoom() {
        return inFlight.size() - interrupted.size()
                        < Math.min(MAX_IN_FLIGHT, client.request().receiveMaximum())
                && (client.packets().version5() || unfinishedAtQos2.size() < MAX_QOS_2_IN_VERSION_3)
                && isWritable();
    }

    /** Returns the QoS at which an earlier connection sent this message. */
    OptionalInt resumedQos(MessageRef message) {
        InFlightPublish flight = findInterrupted(message);
        return flight == null ? OptionalInt.empty() : OptionalInt.of(flight.qos);
    }

    private @Nullable InFlightPublish findInterrupted(MessageRef message) {
        for (InFlightPublish flight : interrupted) {
            if (flight.message.equals(message)) {
                return flight;
            }
        }
        return null;
    }

    /** Frees the packet id of an interrupted delivery whose message is gone. At QoS 2 it sends PUBREL, as the client may hold the id. */
    void abandon(MessageRef message) {
        InFlightPublish flight = findInterrupted(message);
        if (flight != null) {
            interrupted.remove(flight);
            if (flight.qos == 2) {
                release(flight);
            } else {
                finish(flight);
            }
        }
    }

    void sendAtMostOnce(OutgoingPublish publish) {
        write(publish.packet(0, false, client.packets(), aliases), publish.packetBytes(), false);
    }

    /** Starts or resumes a delivery; a null {@code publish} discards it. A retained one has no {@code pending}. */
    void send(@Nullable OutgoingPublish publish, MessageRef message, Sources.@Nullable PendingDelivery pending) {
        if (publish != null && publish.qos() > 0) {
            start(publish, message, pending);
            return;
        }
        if (publish == null) {
            abandon(message);
        } else {
            sendAtMostOnce(publish);
        }
        if (pending != null) {
            pending.acknowledge(unit);
        }
    }

    private void start(OutgoingPublish publish, MessageRef message, Sources.@Nullable PendingDelivery pending) {
        InFlightPublish resumed = findInterrupted(message);
        InFlightPublish flight = resumed == null ? allocate(publish.qos(), message) : resumed;
        interrupted.remove(flight);
        flight.state = InFlightPublish.State.PUBLISHED;
        if (flight.qos == 2) {
            unfinishedAtQos2.add(flight.packetId);
        }
        boolean duplicate = resumed != null;
        if (pending != null) {
            flight.delivery = pending.withoutContent();
            if (flight.qos == 2) {
                pending.exempt();

            } else {
                duplicate |= pending.isOwn()
                        && (pending.delivery().doubted() || pending.delivery().redelivered());
            }
        }
        boolean expires = pending == null
                ? publish.message().ttlMillis() > 0
                : pending.delivery().expirationMillis() != 0;
        if (expires && flight.qos == 2 && flight.stored && resumed == null) {
            holds.begin(message, publish, unit);
        }
        write(
                publish.packet(flight.packetId, duplicate, client.packets(), aliases),
                publish.packetBytes(),
                resumed == null && flight.stored);
    }

    private InFlightPublish allocate(int qos, MessageRef message) {
        MqttException.require(
                inFlight.size() < Packets.MAX_PACKET_ID, Reason.QUOTA_EXCEEDED, "All packet identifiers are in use");
        int derived = Math.floorMod(message.id() - 1, Packets.MAX_PACKET_ID) + 1;
        int id = derived;
        // Search downwards, to leave the derived ids of the following messages free.
        while (inFlight.containsKey(id)) {
            id = id == 1 ? Packets.MAX_PACKET_ID : id - 1;
        }
        InFlightPublish flight = new InFlightPublish(id, qos, message);
        flight.sequence = ++sequence;
        inFlight.put(id, flight);
        if (qos == 2 || id != derived || message.isRetained()) {
            store(flight, unit);
        }
        return flight;
    }

    /** @param failed whether the reason code is an error, which also ends the delivery [MQTT-4.4.0-2] */
    void acknowledged(MqttMessageType type, int packetId, boolean failed) {
        InFlightPublish flight = inFlight.get(packetId);
        if (flight == null) {
            if (type == MqttMessageType.PUBREC && !failed) {
                sendRelease(packetId, Reason.PACKET_ID_NOT_FOUND, false);
            }
        } else if (flight.state == InFlightPublish.State.PUBLISHED) {
            requireType(type, flight.qos == 1 ? MqttMessageType.PUBACK : MqttMessageType.PUBREC);
            settle(flight);
            if (flight.qos == 1 || failed) {
                finish(flight);
            } else {
                release(flight);
            }
        } else if (flight.state == InFlightPublish.State.RELEASED && type == MqttMessageType.PUBREC) {
            sendRelease(packetId, Reason.SUCCESS, false);
        } else if (flight.state == InFlightPublish.State.RELEASED) {
            requireType(type, MqttMessageType.PUBCOMP);
            finish(flight);
        }
    }

    private static void requireType(MqttMessageType actual, MqttMessageType expected) {
        if (actual != expected) {
            throw new MqttException(
                    Reason.PROTOCOL_ERROR, "Expected " + expected + " for this packet identifier, not " + actual);
        }
    }

    private void settle(InFlightPublish flight) {
        Sources.PendingDelivery pending = flight.delivery;
        if (pending != null) {
            pending.acknowledge(unit);
            flight.delivery = null;
        }
    }

    private void release(InFlightPublish flight) {
        holds.end(flight.message, unit);
        flight.state = InFlightPublish.State.RELEASED;
        unfinishedAtQos2.add(flight.packetId);
        flight.sequence = ++sequence;
        store(flight, unit);
        sendRelease(flight.packetId, Reason.SUCCESS, context.isPersistent());
    }

    private void finish(InFlightPublish flight) {
        holds.end(flight.message, unit);
        inFlight.remove(flight.packetId);
        unfinishedAtQos2.remove(flight.packetId);
        if (flight.stored) {
            unit.change(context.store().remove(flight.key()));
        }
    }

    private void store(InFlightPublish flight, WorkUnit target) {
        if (context.isPersistent() && flight.message.isResumable()) {
            flight.stored = true;
            target.change(context.store().set(flight.key(), flight.encode()));
        }
    }

    private void sendRelease(int packetId, Reason reason, boolean awaitsCommit) {
        write(client.packets().reply(MqttMessageType.PUBREL, packetId, reason, ""), 0, awaitsCommit);
    }

    private void write(MqttMessage packet, int packetBytes, boolean awaitsCommit) {
        OrderedActions.Slot slot = packets.reserve();
        waitingBytes += packetBytes;
        client.socket().memory().add(packetBytes);
        Runnable ready = () -> slot.complete(() -> {
            waitingBytes -= packetBytes;
            client.socket().send(packet, packetBytes);
        });
        if (awaitsCommit) {
            afterCommit.add(ready);
            client.socket().addAwaitingCommit(1);
        } else {
            ready.run();
        }
    }

    /** Submits the gathered acknowledgements and packet ids. Does not block, because nothing is published. */
    void flush() {
        if (unit.isEmpty()) {
            return;
        }
        List<Runnable> waiting = afterCommit;
        PendingOutcome pending =
                client.vpn().submit(context.store().fenced(waiting.isEmpty() ? unit.unawaited() : unit));
        unit = new WorkUnit();
        afterCommit = new ArrayList<>(0);
        pending.whenSettled(Runnable::run, outcome -> {
            // Most outcomes need no action, and are not worth waking the session for.
            if (!waiting.isEmpty() || !(outcome instanceof CommitOutcome.Stored)) {
                context.executor().execute(() -> committed(outcome, waiting));
            }
        });
    }

    private void committed(CommitOutcome outcome, List<Runnable> waiting) {
        try {
            outcome.orThrow();
            waiting.forEach(Runnable::run);
        } catch (BrokerException e) {
            close.accept(MqttException.of(e));
        } finally {
            client.socket().addAwaitingCommit(-waiting.size());
        }
    }

    /** Adds the deliveries that have no record yet, so that the next connection marks them as duplicates. */
    void save(WorkUnit finalUnit) {
        inFlight.values().stream().filter(flight -> !flight.stored).forEach(flight -> store(flight, finalUnit));
    }
}
