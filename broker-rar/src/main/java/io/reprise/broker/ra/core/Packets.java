package io.reprise.broker.ra.core;

import static org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl.PACKET_HEADERS_SIZE;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.reprise.broker.ra.core.message.Lengths;
import org.apache.activemq.artemis.core.buffers.impl.ChannelBufferWrapper;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateAddressMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateQueueMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSessionMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSessionMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSharedQueueMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.PacketsConfirmedMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.Ping;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.ReattachSessionMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.RollbackMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionAcknowledgeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionAddMetaDataMessageV2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionBindingQueryMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionCommitMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionConsumerCloseMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionConsumerFlowCreditMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionCreateConsumerMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionDeleteQueueMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionExpireMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionForceConsumerDelivery;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionIndividualAcknowledgeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionQueueQueryMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionRequestProducerCreditsMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendContinuationMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendLargeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionUniqueAddMetaDataMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAAfterFailedMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXACommitMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAEndMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAForgetMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAJoinMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAPrepareMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAResumeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXARollbackMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXASetTimeoutMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionXAStartMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SubscribeClusterTopologyUpdatesMessageV2;

/** Encodes and decodes packets with Artemis's codec, in the dialect of protocol versions 130 to 132. */
final class Packets {
    /** Artemis 2.7, whose responses first carried correlation ids. */
    static final int OLDEST_VERSION = 130;

    /** Artemis 2.21, whose commits first showed whether the client waits for an answer. Later clients fall back to it. */
    static final int VERSION = 132;

    private static final int TYPE_INDEX = Integer.BYTES;

    private Packets() {}

    static ByteBuf encode(long channelId, Packet packet) {
        packet.setChannelID(channelId);
        return packet.encode(null).byteBuf();
    }

    /** Decodes a frame, including its length. Throws some {@link RuntimeException} if it is malformed or not a client's packet. */
    static Packet decode(byte[] frame) {
        Packet packet = create(frame[TYPE_INDEX]);
        checkLengths(packet.getType(), Unpooled.wrappedBuffer(frame).skipBytes(PACKET_HEADERS_SIZE));
        packet.decode(new ChannelBufferWrapper(Unpooled.wrappedBuffer(frame).skipBytes(TYPE_INDEX + 1)));
        return packet;
    }

    private static void checkLengths(byte type, ByteBuf in) {
        switch (type) {
            case PacketImpl.SESS_SEND -> Lengths.skipHeaders(in.skipBytes(in.readInt() - PACKET_HEADERS_SIZE));
            case PacketImpl.SESS_SEND_LARGE -> Lengths.skipHeaders(in);
            case PacketImpl.SESS_SEND_CONTINUATION -> Lengths.skipSized(in);
            case PacketImpl.SESS_XA_START,
                    PacketImpl.SESS_XA_JOIN,
                    PacketImpl.SESS_XA_RESUME,
                    PacketImpl.SESS_XA_END,
                    PacketImpl.SESS_XA_FAILED,
                    PacketImpl.SESS_XA_PREPARE,
                    PacketImpl.SESS_XA_COMMIT,
                    PacketImpl.SESS_XA_ROLLBACK,
                    PacketImpl.SESS_XA_FORGET -> Lengths.skipSized(Lengths.skipSized(in.skipBytes(Integer.BYTES)));
            default -> {}
        }
    }

    private static Packet create(byte type) {
        return switch (type) {
            case PacketImpl.PING -> new Ping();
            case PacketImpl.SUBSCRIBE_TOPOLOGY_V2 -> new SubscribeClusterTopologyUpdatesMessageV2();
            case FailoverCheck.TYPE -> new FailoverCheck();
            case PacketImpl.CREATESESSION -> new CreateSessionMessage();
            case PacketImpl.CREATESESSION_V2 -> new CreateSessionMessage_V2();
            case PacketImpl.REATTACH_SESSION -> new ReattachSessionMessage();
            case PacketImpl.PACKETS_CONFIRMED -> new PacketsConfirmedMessage();
            case PacketImpl.SESS_ADD_METADATA2 -> new SessionAddMetaDataMessageV2();
            case PacketImpl.SESS_UNIQUE_ADD_METADATA -> new SessionUniqueAddMetaDataMessage();
            case PacketImpl.SESS_BINDINGQUERY -> new SessionBindingQueryMessage();
            case PacketImpl.SESS_QUEUEQUERY -> new SessionQueueQueryMessage();
            case PacketImpl.CREATE_ADDRESS -> new CreateAddressMessage();
            case PacketImpl.CREATE_QUEUE_V2 -> new CreateQueueMessage_V2();
            case PacketImpl.CREATE_SHARED_QUEUE_V2 -> new CreateSharedQueueMessage_V2();
            case PacketImpl.DELETE_QUEUE -> new SessionDeleteQueueMessage();
            case PacketImpl.SESS_SEND -> new SessionSendMessage_V2(new CoreMessage());
            case PacketImpl.SESS_SEND_LARGE -> new SessionSendLargeMessage(new CoreMessage());
            case PacketImpl.SESS_SEND_CONTINUATION -> new SessionSendContinuationMessage_V2();
            case PacketImpl.SESS_PRODUCER_REQUEST_CREDITS -> new SessionRequestProducerCreditsMessage();
            case PacketImpl.SESS_CREATECONSUMER -> new SessionCreateConsumerMessage();
            case PacketImpl.SESS_CONSUMER_CLOSE -> new SessionConsumerCloseMessage();
            case PacketImpl.SESS_FLOWTOKEN -> new SessionConsumerFlowCreditMessage();
            case PacketImpl.SESS_FORCE_CONSUMER_DELIVERY -> new SessionForceConsumerDelivery();
            case PacketImpl.SESS_ACKNOWLEDGE -> new SessionAcknowledgeMessage();
            case PacketImpl.SESS_INDIVIDUAL_ACKNOWLEDGE -> new SessionIndividualAcknowledgeMessage();
            case PacketImpl.SESS_EXPIRED -> new SessionExpireMessage();
            case PacketImpl.SESS_COMMIT -> new SessionCommitMessage_V2();
            case PacketImpl.SESS_ROLLBACK -> new RollbackMessage();
            case PacketImpl.SESS_XA_START -> new SessionXAStartMessage();
            case PacketImpl.SESS_XA_JOIN -> new SessionXAJoinMessage();
            case PacketImpl.SESS_XA_RESUME -> new SessionXAResumeMessage();
            case PacketImpl.SESS_XA_END -> new SessionXAEndMessage();
            case PacketImpl.SESS_XA_FAILED -> new SessionXAAfterFailedMessage();
            case PacketImpl.SESS_XA_PREPARE -> new SessionXAPrepareMessage();
            case PacketImpl.SESS_XA_COMMIT -> new SessionXACommitMessage();
            case PacketImpl.SESS_XA_ROLLBACK -> new SessionXARollbackMessage();
            case PacketImpl.SESS_XA_FORGET -> new SessionXAForgetMessage();
            case PacketImpl.SESS_XA_SET_TIMEOUT -> new SessionXASetTimeoutMessage();
            case PacketImpl.SESS_START,
                    PacketImpl.SESS_STOP,
                    PacketImpl.SESS_CLOSE,
                    PacketImpl.SESS_XA_SUSPEND,
                    PacketImpl.SESS_XA_GET_TIMEOUT,
                    PacketImpl.SESS_XA_INDOUBT_XIDS -> new PacketImpl(type);
            default -> throw new IllegalArgumentException("type " + type + " is not supported");
        };
    }
}
