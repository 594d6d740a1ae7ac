package io.reprise.broker.model.replay;

import io.reprise.broker.model.forwarding.SinceLevel;
import java.time.Duration;

/**
 * The state of a pause of delivery. A pause ends at its limit, and with a restart or a failover.
 *
 * @param openMsgs the deliveries whose transactions have not ended
 * @param remaining the time until it ends by itself
 */
@SinceLevel(2)
public record DeliveryPause(String id, EndpointNames endpoints, long openMsgs, Duration remaining) {
    public static final Duration MAX_LIMIT = Duration.ofHours(1);

    /** Whether all transactions have ended, so that a snapshot may begin. */
    public boolean drained() {
        return openMsgs == 0;
    }
}
