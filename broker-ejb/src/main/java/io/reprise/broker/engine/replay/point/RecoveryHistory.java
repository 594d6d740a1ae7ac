package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import java.util.List;
import java.util.Optional;

/** What restore points need to know about the VPN's past and running recoveries. Thread-safe. */
public interface RecoveryHistory {
    /** Refuses a backup of these endpoints at a commit, if their database may have been restored and not yet recovered. */
    void requireNoneSince(long commitNo, List<EndpointConfig> endpoints);

    /** A point for other endpoints can be taken during a recovery, but is wrong for those that were being recovered. */
    void requireTakenOutside(StoredPoint point, EndpointConfig endpoint);

    /** The database may already be restored, and could not be rolled forward without its point. */
    void requireUnused(StoredPoint point);

    /** Describes work that the point's backup lacks, and that the endpoint's tables have got back since. */
    Optional<String> gap(StoredPoint point, EndpointConfig endpoint);

    /** The same for any endpoint of the point. */
    Optional<String> gap(StoredPoint point);
}
