package io.reprise.broker.ra.wire;

/** The implementation of one protocol, shared by its listeners. */
public interface WireProtocol {
    /** Adds the protocol's handlers to the end of a new connection's pipeline. Called on its event loop. */
    WireHandler accept(WireConnection connection);

    /** Called after the last connection has closed, while the broker and the worker threads are still usable. */
    default void close() {}
}
