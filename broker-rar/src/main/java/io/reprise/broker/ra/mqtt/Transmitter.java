package io.reprise.broker.ra.mqtt;

import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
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

    private final SessionContext context;
    private final Client client;
    private final Consumer<MqttException> close;
    private final Map<Integer, Flight> flights = new HashMap<>();
    private final List<Flight> interrupted = new ArrayList<>(0);
    private final Map<String, Integer> aliases = new HashMap<>();
    private final InOrder packets = new InOrder();
    private WorkUnit unit = new WorkUnit();
    private List<Runnable> afterCommit = new ArrayList<>(0);
    private long sequence;
    private long waitingBytes;

    Transmitter(SessionContext context, Consumer<MqttException> close) {
        this.context = context;
        this.client = context.client();
        this.close = close;
    }

    /** Sends the outstanding PUBRELs again, and returns the messages to publish again, in their order [MQTT-4.4.0-1]. */
    List<MessageRef> restore() {
        context.store().read(SessionStore.OUTBOUND).entrySet().stream()
                .map(each -> Flight.decode(Integer.parseInt(each.getKey()), each.getValue()))
                .sorted(Comparator.comparingLong(flight -> flight.sequence))
                .forEachOrdered(flight -> {
                    flights.put(flight.packetId, flight);
                    sequence = flight.sequence;
                    if (flight.state == Flight.State.RELEASED) {
                        sendRelease(flight.packetId, Reason.SUCCESS, false);
                    } else {
                        interrupted.add(flight);
                    }
                });
        return interrupted.stream().map(flight -> flight.message).toList();
    }

    boolean isWritable() {
        return waitingBytes < MAX_WAITING_BYTES && client.socket().isWritable();
    }

    /** Whether another QoS 1 or 2 message may be sent. */
    boolean hasRoom() {
        return flights.size() - interrupted.size()
                        < Math.min(MAX_IN_FLIGHT, client.request().receiveMaximum())
                && isWritable();
    }

    /** Returns the QoS at which an earlier connection sent this message. */
    OptionalInt resumedQos(MessageRef message) {
        Flight flight = findInterrupted(message);
        return flight == null ? OptionalInt.empty() : OptionalInt.of(flight.qos);
    }

    private @Nullable Flight findInterrupted(MessageRef message) {
        for (Flight flight : interrupted) {
            if (flight.message.equals(message)) {
                return flight;
            }
        }
        return null;
    }

    /** Frees the packet id of an interrupted delivery whose message is gone. At QoS 2 the client may hold the id too. */
    void abandon(MessageRef message) {
        Flight flight = findInterrupted(message);
        if (flight != null) {
            interrupted.remove(flight);
            if (flight.qos == 2) {
                release(flight);
            } else {
                finish(flight);
            }
        }
    }

    /** Sends at QoS 0. */
    void sendOnce(OutgoingPublish publish) {
        write(publish.packet(0, false, client.packets(), aliases), publish.packetBytes(), false);
    }

    /**
     * Starts or resumes a delivery.
     *
     * @param publish null to discard the message
     * @param pending null for a retained message
     */
    void send(@Nullable OutgoingPublish publish, MessageRef message, Sources.@Nullable Taken taken) {
        if (publish != null && publish.qos() > 0) {
            start(publish, message, taken);
            return;
        }
        if (publish == null) {
            abandon(message);
        } else {
            sendOnce(publish);
        }
        if (taken != null) {
            taken.acknowledge(unit);
        }
    }

    private void start(OutgoingPublish publish, MessageRef message, Sources.@Nullable Taken taken) {
        Flight resumed = findInterrupted(message);
        Flight flight = resumed == null ? allocate(publish.qos(), message) : resumed;
        interrupted.remove(flight);
        flight.state = Flight.State.PUBLISHED;
        boolean duplicate = resumed != null;
        if (taken != null) {
            flight.delivery = taken.withoutContent();
            if (flight.qos == 2) {
                taken.exempt();
            } else {
                duplicate |= taken.isOwn()
                        && (taken.delivery().doubted() || taken.delivery().redelivered());
            }
        }
        write(
                publish.packet(flight.packetId, duplicate, client.packets(), aliases),
                publish.packetBytes(),
                resumed == null && flight.stored);
    }

    private Flight allocate(int qos, MessageRef message) {
        MqttException.require(
                flights.size() < Packets.MAX_PACKET_ID, Reason.QUOTA_EXCEEDED, "All packet identifiers are in use");
        int derived = Math.floorMod(message.id() - 1, Packets.MAX_PACKET_ID) + 1;
        int id = derived;
        // Search downwards, to leave the derived ids of the following messages free.
        while (flights.containsKey(id)) {
            id = id == 1 ? Packets.MAX_PACKET_ID : id - 1;
        }
        Flight flight = new Flight(id, qos, message);
        flight.sequence = ++sequence;
        flights.put(id, flight);
        if (qos == 2 || id != derived || message.isRetained()) {
            store(flight, unit);
        }
        return flight;
    }

    /** @param failed whether the reason code is an error, which also ends the delivery [MQTT-4.4.0-2] */
    void acknowledged(MqttMessageType type, int packetId, boolean failed) {
        Flight flight = flights.get(packetId);
        if (flight == null) {
            if (type == MqttMessageType.PUBREC && !failed) {
                sendRelease(packetId, Reason.PACKET_ID_NOT_FOUND, false);
            }
        } else if (flight.state == Flight.State.PUBLISHED) {
            requireType(type, flight.qos == 1 ? MqttMessageType.PUBACK : MqttMessageType.PUBREC);
            settle(flight);
            if (flight.qos == 1 || failed) {
                finish(flight);
            } else {
                release(flight);
            }
        } else if (flight.state == Flight.State.RELEASED && type == MqttMessageType.PUBREC) {
            sendRelease(packetId, Reason.SUCCESS, false);
        } else if (flight.state == Flight.State.RELEASED) {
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

    private void settle(Flight flight) {
        Sources.Taken taken = flight.delivery;
        if (taken != null) {
            taken.acknowledge(unit);
            flight.delivery = null;
        }
    }

    private void release(Flight flight) {
        flight.state = Flight.State.RELEASED;
        flight.sequence = ++sequence;
        store(flight, unit);
        sendRelease(flight.packetId, Reason.SUCCESS, context.isPersistent());
    }

    private void finish(Flight flight) {
        flights.remove(flight.packetId);
        if (flight.stored) {
            unit.change(context.store().remove(flight.key()));
        }
    }

    private void store(Flight flight, WorkUnit in) {
        if (context.isPersistent() && flight.message.isResumable()) {
            flight.stored = true;
            in.change(context.store().set(flight.key(), flight.encode()));
        }
    }

    private void sendRelease(int packetId, Reason reason, boolean awaitsCommit) {
        write(client.packets().reply(MqttMessageType.PUBREL, packetId, reason, ""), 0, awaitsCommit);
    }

    private void write(MqttMessage packet, int packetBytes, boolean awaitsCommit) {
        InOrder.Slot slot = packets.reserve();
        waitingBytes += packetBytes;
        client.socket().memory().add(packetBytes);
        Runnable ready = () -> slot.complete(() -> {
            waitingBytes -= packetBytes;
            client.socket().send(packet, packetBytes);
        });
        if (awaitsCommit) {
            afterCommit.add(ready);
        } else {
            ready.run();
        }
    }

    /**
     * Submits the acknowledgements and packet ids gathered so far as one work unit. Does not block, because the unit
     * publishes nothing.
     */
    void flush() {
        if (unit.isEmpty()) {
            return;
        }
        List<Runnable> waiting = afterCommit;
        PendingOutcome pending = client.vpn().submit(context.store().fenced(unit));
        unit = new WorkUnit();
        afterCommit = new ArrayList<>(0);
        pending.whenSettled(context.executor(), outcome -> {
            try {
                outcome.orThrow();
                waiting.forEach(Runnable::run);
            } catch (BrokerException e) {
                close.accept(MqttException.of(e));
            }
        });
    }

    /** Adds the deliveries that have no record yet, so that the next connection marks them as duplicates. */
    void save(WorkUnit last) {
        flights.values().stream().filter(flight -> !flight.stored).forEach(flight -> store(flight, last));
    }
}
