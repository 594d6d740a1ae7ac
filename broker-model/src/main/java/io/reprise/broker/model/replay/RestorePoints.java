package io.reprise.broker.model.replay;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import java.time.Duration;
import java.util.List;

/**
 * A VPN's restore points, and the pauses of delivery that tie them to backups. {@link ReplayRequest#since} replays from a point. An unknown
 * name, or a pause that has ended, gives {@code NOT_FOUND}. Thread-safe.
 */
public interface RestorePoints {
    /** The most points that a VPN can have. */
    int MAX_POINTS = 256;

    /**
     * Stores a point durably.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code ALREADY_EXISTS}; {@code REPLAY_DISABLED} without a replay log; {@code
     *     NOT_ALLOWED} if the VPN has 256 points, or the request's pause has not been seen drained
     */
    @Forwarded(CHANGE)
    RestorePoint create(RestorePointRequest request);

    /** Like {@link #create}, at the position of a dump. Throws {@code INVALID_PARAMETER} if that is of another database. */
    @Forwarded(CHANGE)
    RestorePoint createForBackup(RestorePointRequest request, BackupPosition backup);

    /**
     * Finds the endpoints of the applications' beans on all nodes, and adds those of other consumers. Changes nothing.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} if an application is not deployed; {@code NOT_ALLOWED} if a
     *     node does not answer, or the applications have no endpoint
     */
    @Forwarded(QUERY)
    RestorePointPreview preview(List<String> applications, EndpointNames others);

    /** Returns all points, oldest first. */
    @Forwarded(QUERY)
    List<RestorePoint> list();

    /** Returns one point. */
    @Forwarded(QUERY)
    RestorePoint get(String name);

    /** Deletes a point, unless a stopped recovery needs it. A running replay from it continues. */
    @Forwarded(CHANGE)
    void delete(String name);

    /** Stops new deliveries for at most {@code limit}, and returns at once. Sends and binds continue. */
    @Forwarded(CHANGE)
    DeliveryPause pause(EndpointNames endpoints, Duration limit);

    /** Returns a pause's state. Poll it until the pause is drained. */
    @Forwarded(QUERY)
    DeliveryPause pauseStatus(String id);

    /** Returns the pauses that have not ended. */
    @Forwarded(QUERY)
    List<DeliveryPause> pauses();

    /** Ends a pause. An endpoint delivers again when all its pauses have ended. */
    @Forwarded(CHANGE)
    void resume(String id);
}
