package io.reprise.broker.engine.log;

/**
 * Places a message on one endpoint, as decided when the message was accepted [LOG.md L12].
 *
 * @param endpointId the endpoint's surrogate id, which is never reused
 * @param lane its priority, expiry bucket and partition, as {@link Lanes} encodes them [LOG.md L14]
 * @param expirationMillis the expiration time on this endpoint, in epoch milliseconds; 0 means never
 */
public record Placement(long endpointId, int lane, long expirationMillis) {}
