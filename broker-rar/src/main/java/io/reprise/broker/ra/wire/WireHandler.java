package io.reprise.broker.ra.wire;

import io.reprise.broker.model.spi.wire.CloseReason;

/** The protocol's side of one connection. */
public interface WireHandler {
    /** Writes the protocol's closing packet, if it has one. Called at most once, on the event loop. */
    void writeClosingPacket(CloseReason reason, String detail);
}
