package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param request the number of the request, counted from 1 at each end; 0 in a one-way frame */
record Frame(Kind kind, ServiceId service, long request, byte[] body) {
    private static final List<Kind> KINDS = List.of(Kind.values());
    private static final List<ServiceId> SERVICES = List.of(ServiceId.values());

    enum Kind {
        ONE_WAY,
        REQUEST,
        ANSWER,
        FAILURE,
        NOT_EXECUTED
    }

    void writePiece(WireWriter out, int offset, int length) {
        out.writeByte(offset + length < body.length ? 1 : 0)
                .writeByte(kind.ordinal())
                .writeByte(service.ordinal())
                .writeVarLong(request)
                .writeVarInt(length)
                .writeRaw(body, offset, length);
    }

    static <T> T constant(List<T> all, WireReader in) {
        int code = in.readByte();
        if (code >= all.size()) {
            throw new MalformedWireException("unknown code " + code + "; known: " + all);
        }
        return all.get(code);
    }

    /** Joins the pieces of one link's frames. One thread at a time. */
    static final class Assembly {
        private final List<byte[]> pieces = new ArrayList<>();

        /** Reads one piece, and returns the frame if that completes it. */
        @Nullable
        Frame read(WireReader in) {
            boolean more = in.readByte() == 1;
            Frame piece = new Frame(constant(KINDS, in), constant(SERVICES, in), in.readVarLong(), in.readBytes());
            if (!more && pieces.isEmpty()) {
                return piece;
            }
            pieces.add(piece.body);
            if (more) {
                return null;
            }
            ByteBuffer whole = ByteBuffer.allocate(
                    pieces.stream().mapToInt(each -> each.length).sum());
            pieces.forEach(whole::put);
            pieces.clear();
            return new Frame(piece.kind, piece.service, piece.request, whole.array());
        }
    }
}
