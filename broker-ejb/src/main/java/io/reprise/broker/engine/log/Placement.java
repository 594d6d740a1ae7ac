package io.reprise.broker.engine.log;

/**
 * Places a message on one endpoint, as decided when the message was accepted [LOG.md L12].
 *
 * @param endpointId the endpoint's surrogate id, which is never reused
 * @param lane the lane of its backlog [LOG.md L14]; see {@link Lanes}
 * @param expirationMillis the expiration time on this endpoint, in epoch milliseconds; 0 means never
 */
public record Placement(long endpointId, int lane, long expirationMillis) {}
