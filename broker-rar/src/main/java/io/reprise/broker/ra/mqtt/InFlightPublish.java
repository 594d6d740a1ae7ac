package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import org.jspecify.annotations.Nullable;

/** An unfinished QoS 1 or 2 delivery to the client. Used only on its session's executor. */
final class InFlightPublish {
    /** The states of the handshake, in order. */
    enum State {
        /** An earlier connection sent PUBLISH, and this one has not yet sent it again. */
        INTERRUPTED,
        /** Waits for PUBACK or PUBREC. */
        PUBLISHED,
        /** Waits for PUBCOMP. */
        RELEASED
    }

    final int packetId;
    final int qos;
    final MessageRef message;
    State state = State.PUBLISHED;

    /** The position in the send order, which retransmissions keep. */
    long sequence;

    /** Whether this delivery is stored in a session record. */
    boolean stored;

    Sources.@Nullable PendingDelivery delivery;

    InFlightPublish(int packetId, int qos, MessageRef message) {
        this.packetId = packetId;
        this.qos = qos;
        this.message = message;
    }

    String key() {
        return SessionStore.OUTBOUND + packetId;
    }

    byte[] encode() {
        return new WireWriter(24)
                .writeByte(qos)
                .writeVarLong(message.id())
                .writeVarInt(message.replay())
                .writeString(message.retainedTopic())
                .writeByte(state == State.RELEASED ? 1 : 0)
                .writeVarLong(sequence)
                .toByteArray();
    }

    static InFlightPublish decode(int packetId, byte[] record) {
        WireReader in = new WireReader(record);
        InFlightPublish flight = new InFlightPublish(
                packetId, in.readByte(), new MessageRef(in.readVarLong(), in.readVarInt(), in.readString()));
        flight.state = in.readByte() == 1 ? State.RELEASED : State.INTERRUPTED;
        flight.sequence = in.readVarLong();
        flight.stored = true;

        return flight;
    }
}
