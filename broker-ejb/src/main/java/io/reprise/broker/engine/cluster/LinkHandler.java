package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;

/** A service's state at one end of one {@link Link}. Frames arrive in order on the transport's thread, which must not block. */
public interface LinkHandler {
    /** For an end that only sends requests. */
    LinkHandler NONE = new LinkHandler() {};

    /** Handles a one-way frame. An exception ends the link. */
    default void received(WireReader frame) {
        throw new MalformedWireException("unexpected one-way frame");
    }

    /** Handles a request, which may be answered later from any thread. An exception fails the request. */
    default void requested(WireReader frame, Reply reply) {
        throw new MalformedWireException("unexpected request");
    }

    /** Releases the state. Called once, after the last frame, on a worker that may block. The node's next link waits for it. */
    default void ended(String reason) {}

    /** Called after {@link #ended}, once none of the link's operations is running. Must not block. */
    default void settled() {}
}
