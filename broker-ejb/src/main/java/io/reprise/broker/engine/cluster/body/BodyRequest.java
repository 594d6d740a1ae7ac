package io.reprise.broker.engine.cluster.body;

import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.List;

/** A request for a large body. The ordinal is part of the protocol. */
enum BodyRequest {
    BEGIN,
    APPEND,
    READ,
    /** A one-way frame. */
    DISCARD,
    BEGIN_DEAD_LETTER;

    private static final List<BodyRequest> ALL = List.of(values());

    static BodyRequest read(WireReader in) {
        return ALL.get(in.readByte());
    }

    WireWriter frame() {
        return new WireWriter(64).writeByte(ordinal());
    }

    static WireWriter write(WireWriter out, LargeBody.Id id) {
        return out.writeVarLong(id.epoch()).writeVarLong(id.upload());
    }

    static LargeBody.Id readId(WireReader in) {
        return new LargeBody.Id(in.readVarLong(), in.readVarLong());
    }
}
