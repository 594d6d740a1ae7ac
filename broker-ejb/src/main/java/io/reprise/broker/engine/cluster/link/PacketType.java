package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The types of packet that the transport carries. Every packet starts with its type and its link's id. That header,
 * {@link #END} and the version in {@link #GREETING} must never change, so that any two versions can reject each other.
 */
enum PacketType {
    /** The protocol version, the caller's identity, the VPN's name and the caller's release. */
    GREETING,
    /** The reason, and the number of the last request that the sender has read. */
    END,
    /** The owner's identity, its epoch (takeover number), the commit number of its takeover, and its release. */
    WELCOME,
    /** A sequence number, the owner's last commit number, and pieces of frames. Without pieces, it keeps the link alive. */
    DATA;

    static final int PROTOCOL_VERSION = 3;

    private static final List<PacketType> ALL = List.of(values());

    static PacketType read(WireReader in) {
        return Frame.constant(ALL, in);
    }

    WireWriter begin(long linkId) {
        return new WireWriter(256).writeByte(ordinal()).writeLong(linkId);
    }

    static byte[] end(long linkId, String reason, long lastRequest) {
        return END.begin(linkId)
                .writeBytes(reason.getBytes(StandardCharsets.UTF_8))
                .writeVarLong(lastRequest)
                .toByteArray();
    }
}
