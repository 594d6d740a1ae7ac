package io.reprise.broker.ra.wire;

import io.reprise.broker.model.spi.wire.CloseReason;

/** The protocol's side of one connection. */
public interface WireHandler {
    /** Writes the protocol's closing packet, if it has one. Called at most once, on the event loop. */
    default void writeClosingPacket(CloseReason reason, String detail) {}

    /** Writes a packet that makes the client drop its unread answers. Called just before the close, once it has had time to read them. */
    default void writeAfterReadGrace(CloseReason reason) {}

    /** Whether the client waits for the outcome of work that the engine has. Call {@link WireConnection#answered} when that may have changed. */
    boolean owesAnswers();

    /** Called if the connection closes although answers are still owed. It is the last chance to answer. */
    default void giveUpAnswers() {}
}
