package io.reprise.broker.model.replay;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.search.MessageSearch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Lets administrators read and trim a VPN's replay log. Thread-safe; calls may block on the database. Every call throws
 * {@link io.reprise.broker.model.error.BrokerException} {@code NOT_FOUND} if the VPN has no replay log.
 */
public interface ReplayLog {
    /** Returns the statistics as of the last commit, without blocking. */
    @Forwarded(QUERY)
    ReplayLogStatus status();

    /**
     * Returns a page of the messages after an id, in ascending order.
     *
     * @param msgId the exclusive lower bound, which need not be in the log; 0 for the first page
     * @param limit 1–1,000; a shorter result is the last page
     */
    @Forwarded(QUERY)
    List<LoggedMessage> after(long msgId, int limit);

    /**
     * Returns a page of the messages before an id, in descending order.
     *
     * @param msgId the exclusive upper bound, which need not be in the log; {@link Long#MAX_VALUE} for the newest
     *     messages
     * @param limit 1–1,000; a shorter result is the last page
     */
    @Forwarded(QUERY)
    List<LoggedMessage> before(long msgId, int limit);

    /**
     * Returns the id to pass to {@link #after} to list the messages accepted at or after a time. If there are none,
     * returns the last id assigned.
     */
    @Forwarded(QUERY)
    long beforeTime(Instant time);

    /**
     * Returns the id to pass to {@link #after} to read from a start. Call it again after reading, to learn whether a trim came first.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code REPLAY_START_TIME_NOT_AVAILABLE} or {@code
     *     REPLAY_START_MESSAGE_UNAVAILABLE} if messages after the start have been trimmed, unless it accepts that
     */
    @Forwarded(QUERY)
    long beforeStart(ReplayStart start);

    /** Counts the messages received at or after {@code from} and before {@code to}, without reading the database. */
    @Forwarded(QUERY)
    long count(Instant from, Instant to);

    /**
     * Returns the next matching messages. It reads the content of each one that it examines.
     *
     * @param descending whether to search as {@link #before} lists, rather than as {@link #after} does
     */
    @Forwarded(QUERY)
    LoggedMatches search(MessageSearch search, boolean descending);

    /** Like {@link #search}, within a part of the log. It reads no content outside that part. */
    @Forwarded(QUERY)
    LoggedMatches searchIn(LogSelection selection, MessageSearch search, boolean descending);

    /** Returns a message with its properties and body; empty if it is not in the log. */
    @Forwarded(QUERY)
    Optional<Message> message(long msgId);

    /** Returns whether a logged message was cancelled or replaced by its schedule key, so that replays and exports skip it. */
    @Forwarded(QUERY)
    boolean isWithdrawn(long msgId);

    /** Removes the messages accepted strictly before a time, and returns the number removed. Throws {@code NOT_ALLOWED} if a recovery needs one. */
    @Forwarded(CHANGE)
    long trimOlderThan(Instant time);

    /**
     * Removes the messages before the given one, and returns the number removed.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code INVALID_PARAMETER} for an id of another VPN, or {@code NOT_ALLOWED} if a recovery needs one
     */
    @Forwarded(CHANGE)
    long trimBefore(ReplicationGroupMsgId id);

    /** Counts the messages that {@link #trimBefore} would remove. */
    @Forwarded(QUERY)
    long countBefore(ReplicationGroupMsgId id);

    /** Names the {@link RestorePoint}s that the log covers, and that its deletion would break. The oldest comes first. */
    @Forwarded(QUERY)
    List<String> coveredRestorePoints();

    /** Names the {@link RestorePoint}s that are covered, and would not stay so without the messages up to this id. The oldest comes first. */
    @Forwarded(QUERY)
    List<String> restorePointsNeeding(long throughMsgId);
}
