package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.body.LinkedBodies;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A stored message as another cluster node has sent it. Immutable. */
class MessageCopy implements StoredMessage {
    private final Header header;
    private final @Nullable Message message;

    private record Header(
            long msgId,
            ReplicationGroupMsgId groupId,
            long spooledMillis,
            long expirationMillis,
            int deliveryCount,
            @Nullable DeadLetter deadLetter) {}

    MessageCopy(WireReader in, Link link) {
        header = new Header(
                in.readVarLong(),
                new ReplicationGroupMsgId(in.readLong(), in.readVarLong()),
                in.readVarLong(),
                in.readVarLong(),
                in.readVarInt(),
                Codecs.DEAD_LETTER.readNullable(in));
        Message decoded = MessageCodec.decode(in.readBytes());
        message = decoded.largeBody() == null ? decoded : decoded.receivedFrom(LinkedBodies.of(link));
    }

    /** Copies everything but the content. */
    MessageCopy(MessageCopy original) {
        header = original.header;
        message = null;
    }

    static WireWriter write(WireWriter out, StoredMessage stored) {
        out.writeVarLong(stored.msgId())
                .writeLong(stored.replicationGroupMsgId().origin())
                .writeVarLong(stored.replicationGroupMsgId().msgId())
                .writeVarLong(stored.spooledTimeMillis())
                .writeVarLong(stored.expirationMillis())
                .writeVarInt(stored.deliveryCount());
        return Codecs.DEAD_LETTER
                .writeNullable(out, stored.deadLetter().orElse(null))
                .writeBytes(MessageCodec.encode(stored.message()));
    }

    @Override
    public Message message() {
        return Objects.requireNonNull(message, "The content of a sent delivery is not retained");
    }

    @Override
    public long msgId() {
        return header.msgId();
    }

    @Override
    public ReplicationGroupMsgId replicationGroupMsgId() {
        return header.groupId();
    }

    @Override
    public long spooledTimeMillis() {
        return header.spooledMillis();
    }

    @Override
    public long expirationMillis() {
        return header.expirationMillis();
    }

    @Override
    public int deliveryCount() {
        return header.deliveryCount();
    }

    @Override
    public Optional<DeadLetter> deadLetter() {
        return Optional.ofNullable(header.deadLetter());
    }
}
