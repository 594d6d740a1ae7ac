package io.reprise.broker.model.replay;

import java.time.Duration;

/**
 * The state of a pause of delivery. A pause ends at its limit, and with a restart or a failover.
 *
 * @param openMsgs the deliveries whose transactions have not ended; after those, the commits that other resources have yet to finish
 * @param remaining the time until it ends by itself
 * @param waitingFor a sentence on each of the first ten such commits
 */
public record DeliveryPause(String id, EndpointNames endpoints, long openMsgs, Duration remaining, String waitingFor) {
    public static final Duration MAX_LIMIT = Duration.ofHours(1);

    /** Whether all transactions have ended, so that a snapshot may begin. */
    public boolean drained() {
        return openMsgs == 0;
    }
}
