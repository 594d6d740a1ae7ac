package io.reprise.broker.model.replay;

import java.time.Instant;
import java.util.List;

/**
 * A named position in a VPN's log, which belongs to a backup of an application's database.
 *
 * @param commitNo the last commit whose acknowledgements the backup contains
 * @param endpoints those for which the point was taken
 * @param covered whether a recovery can redo everything that those endpoints have acknowledged since
 * @param applications the deployments that its recovery restarts; empty if it was taken only for endpoints
 */
public record RestorePoint(
        String name,
        Instant time,
        long commitNo,
        Source source,
        EndpointNames endpoints,
        boolean covered,
        List<String> applications) {

    /** What ties a point to its backup. The ordinal is stored. */
    public enum Source {
        /** Nothing: it is the position at the time of the request. */
        POSITION,
        /** A {@link DeliveryPause}, during which the backup's snapshot began. */
        PAUSE,
        /** One consistent dump of the broker's and the application's schema. */
        DUMP
    }
}
