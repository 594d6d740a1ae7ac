package io.reprise.broker.model.replay;

/**
 * What to recover.
 *
 * @param endpoints those whose consumers write to the database. No names stand for those of the point, which must then have some.
 *     {@link EndpointNames#without} leaves queues out
 */
public record RecoveryRequest(String restorePoint, EndpointNames endpoints, RecoveryOptions options) {}
