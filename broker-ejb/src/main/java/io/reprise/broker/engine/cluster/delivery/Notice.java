package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/** The one-way frames that the VPN's owner sends. Each starts with its target's id. The ordinal is part of the protocol. */
enum Notice {
    DELIVERY,
    /** The session has credit, but no message is available. */
    IDLE,
    /** No message was available for a drain, and the credit has lapsed. */
    DRAINED,
    READ_FAILED,
    FLOW_ENDED,
    LOCK_DEMANDED,
    LOCK_LOST,
    /** Carries the pause of a flow, if it has one. */
    PAUSE_CHANGED;

    private static final Notice[] ALL = values();

    WireWriter to(long target) {
        return new WireWriter(32).writeByte(ordinal()).writeVarLong(target);
    }

    static Notice read(WireReader in) {
        return Codecs.constant(ALL, in);
    }
}
