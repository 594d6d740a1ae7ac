package io.reprise.broker.model.management;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.HANDLE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Optional;

/** Configures and reads the replay log of one VPN. Thread-safe; each change is durable when its call returns. */
public interface ReplayLogAdministration {
    /** Returns the configuration of the VPN's replay log; empty if it has none. */
    @Forwarded(QUERY)
    Optional<ReplayLogView> replayLogView();

    /**
     * Creates the replay log, without filters.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code ALREADY_EXISTS}; {@code NOT_ALLOWED} if the VPN has
     *     a log of another name, or if the log is enabled without a quota
     */
    @Forwarded(CHANGE)
    ReplayLogView createReplayLog(String name, ReplayLogSettings settings);

    /**
     * Changes the settings of the replay log. Lowering the quota below the current usage trims the oldest messages.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, {@code VERSION_CONFLICT}; {@code
     *     NOT_ALLOWED} for a log that is enabled without a quota
     */
    @Forwarded(CHANGE)
    ReplayLogView changeReplayLog(String name, ReplayLogSettings settings, long expectedVersion);

    /**
     * Deletes the replay log and its content. Unacknowledged messages stay on their endpoints.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, or {@code VERSION_CONFLICT}
     */
    @Forwarded(CHANGE)
    void deleteReplayLog(String name, long expectedVersion);

    /**
     * Adds a topic filter to the replay log. It applies only to messages published afterwards.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code ALREADY_EXISTS}, {@code NOT_FOUND} (log)
     */
    @Forwarded(CHANGE)
    void addReplayLogFilter(String name, TopicFilter filter);

    /** @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} (log or filter) */
    @Forwarded(CHANGE)
    void removeReplayLogFilter(String name, TopicFilter filter);

    /** Returns access to the log's content. Its methods throw {@code NOT_FOUND} if the VPN has no replay log. */
    @Forwarded(HANDLE)
    ReplayLog replayLog();
}
