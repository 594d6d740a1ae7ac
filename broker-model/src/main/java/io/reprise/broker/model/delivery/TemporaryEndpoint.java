package io.reprise.broker.model.delivery;

import io.reprise.broker.model.endpoint.EndpointKind;

/**
 * An owner's handle to a temporary endpoint, which exists until all its handles are closed. The endpoint supports
 * binding, publishing and monitoring like any other. It cannot be replayed, and administrators cannot change it.
 * Thread-safe.
 */
public interface TemporaryEndpoint extends AutoCloseable {
    EndpointKind kind();

    /**
     * Returns the name that the broker assigned; see {@link io.reprise.broker.model.endpoint.EndpointName#isTemporary}.
     */
    String name();

    /**
     * Closes this handle. Closing the last handle deletes the endpoint and its messages before the call returns, or
     * later if the database is unavailable. Idempotent, and never throws.
     */
    @Override
    void close();
}
