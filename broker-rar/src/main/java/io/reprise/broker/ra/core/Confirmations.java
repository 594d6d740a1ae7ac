package io.reprise.broker.ra.core;

import java.util.Set;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.PacketsConfirmedMessage;

/**
 * Tells a client with a confirmation window which packets it need not keep. It takes a confirmed send for a stored one, so the count may
 * lag behind the client's but must never be ahead.
 */
final class Confirmations {
    /** A reconnected client starts its session with these packets, and does not count them. */
    private static final Set<Byte> MAY_RECREATE = Set.of(
            PacketImpl.CREATE_QUEUE_V2,
            PacketImpl.SESS_CREATECONSUMER,
            PacketImpl.SESS_FLOWTOKEN,
            PacketImpl.SESS_FORCE_CONSUMER_DELIVERY,
            PacketImpl.SESS_XA_FAILED,
            PacketImpl.SESS_START);

    private final CoreSession session;
    private int packets;
    private long unconfirmedBytes;

    Confirmations(CoreSession session) {
        this.session = session;
    }

    void received(Packet packet) {
        int windowBytes = session.options.getWindowSize();
        if (windowBytes < 0
                || !packet.isRequiresConfirmations()
                || (packets == 0 && MAY_RECREATE.contains(packet.getType()))) {
            return;
        }
        int last = packets++;
        unconfirmedBytes += packet.getPacketSize();
        if (unconfirmedBytes >= windowBytes) {
            unconfirmedBytes = 0;
            // Only the earlier packets: this one may still wait for its address to be resolved.
            session.connection.order.afterAll(() -> session.write(new PacketsConfirmedMessage(last - 1)));
        }
    }
}
