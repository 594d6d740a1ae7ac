package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/** One subscription of a session, with the granted QoS. The identifier is 0 if there is none. */
record Subscription(MqttFilter filter, int qos, boolean noLocal, boolean retainAsPublished, int identifier) {
    /** Returns whether this subscription's guaranteed messages are stored in the session's own queue. */
    boolean isQueued() {
        return qos > 0 && !filter.isShared();
    }

    boolean accepts(Message message, String ownOrigin) {
        return !(noLocal && ownOrigin.equals(message.origin())) && filter.matches(message.topic());
    }

    Subscription withFilter(MqttFilter other) {
        return new Subscription(other, qos, noLocal, retainAsPublished, identifier);
    }

    byte[] encode() {
        return new WireWriter(8)
                .writeByte(qos)
                .writeByte(noLocal ? 1 : 0)
                .writeByte(retainAsPublished ? 1 : 0)
                .writeVarInt(identifier)
                .toByteArray();
    }

    static Subscription decode(String filter, byte[] stored) {
        WireReader in = new WireReader(stored);
        return new Subscription(
                MqttFilter.parse(filter), in.readByte(), in.readByte() == 1, in.readByte() == 1, in.readVarInt());
    }
}
