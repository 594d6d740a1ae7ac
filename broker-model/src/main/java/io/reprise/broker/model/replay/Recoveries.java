package io.reprise.broker.model.replay;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import java.util.List;

/**
 * Recovers an application's database: {@link #begin}, wait for {@link RecoveryState#STOPPED}, restore the backup, and {@link #redo}. A
 * recovery survives restarts and failovers. An unknown id gives {@code NOT_FOUND}, and a step in the wrong state {@code NOT_ALLOWED}.
 * Thread-safe.
 */
public interface Recoveries {

    /** Counts what a recovery would redo, and changes nothing. */
    @Forwarded(QUERY)
    RecoveryPreview preview(RecoveryRequest request);

    /**
     * Stops delivery from the endpoints until the recovery ends, and the point's applications until the redo.
     * It replaces the unfinished recoveries whose endpoints it includes.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code INVALID_PARAMETER} for a gap that is not accepted; {@code NOT_ALLOWED}
     *     if an endpoint has a running replay, or belongs to a recovery that has further endpoints
     */
    @Forwarded(CHANGE)
    RecoveryStatus begin(RecoveryRequest request);

    /** Reports that the database is restored, and starts to redo the work. The options replace those of the request. */
    @Forwarded(CHANGE)
    RecoveryStatus redo(long id, RecoveryOptions options);

    /** Gives up the message at which the recovery waits, which must be this one. It stays in the replay log. */
    @Forwarded(CHANGE)
    RecoveryStatus skip(long id, long msgId);

    /** Gives up the remaining work, resumes delivery, and begins to start the applications. */
    @Forwarded(CHANGE)
    RecoveryStatus cancel(long id);

    /** Returns one recovery. */
    @Forwarded(QUERY)
    RecoveryStatus get(long id);

    /** Returns the unfinished recoveries and the latest finished ones, at most 64 in all, oldest first. */
    @Forwarded(QUERY)
    List<RecoveryStatus> list();
}
