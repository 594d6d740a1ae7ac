package io.reprise.broker.model.replay;

import io.reprise.broker.model.forwarding.SinceLevel;

/**
 * What to recover.
 *
 * @param endpoints those whose consumers write to the database. No names stand for those of the point, which must then have some.
 *     {@link EndpointNames#without} leaves queues out
 */
@SinceLevel(3)
public record RecoveryRequest(String restorePoint, EndpointNames endpoints, RecoveryOptions options) {}
