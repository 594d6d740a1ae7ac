package io.reprise.broker.engine.change;

import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogName;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.settings.FirstVersion;
import io.reprise.broker.model.topic.FilterSet;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The operations on a VPN's replay log in a {@link ConfigurationDraft}. A rejected operation throws {@link
 * BrokerException} and leaves the draft unchanged. Used only by the committer thread.
 */
public record ReplayLogSteps(ConfigurationDraft draft) {

    /** Runs the checks that need no VPN state. An enabled log without a quota would reject every publish. */
    public static void requireValid(String name, ReplayLogSettings settings) {
        ReplayLogName.of(name);
        boolean enabled = settings.ingressEnabled() || settings.egressEnabled();
        if (enabled && settings.maxSpoolBytes() == 0) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    ReplayLogConfig.label(name),
                    ReplayLogAttributes.MAX_SPOOL_USAGE + " = 0 while " + ReplayLogAttributes.INGRESS_ENABLED + " or "
                            + ReplayLogAttributes.EGRESS_ENABLED,
                    ReplayLogAttributes.MAX_SPOOL_USAGE + " of at least 1, or both disabled");
        }
    }

    private ReplayLogConfig require(String name) {
        ReplayLogConfig log = draft.replayLog();
        if (log == null || !log.name().equals(name)) {
            throw draft.notFound(ReplayLogConfig.label(name));
        }
        return log;
    }

    private ReplayLogConfig requireAtVersion(String name, long expectedVersion) {
        ReplayLogConfig log = require(name);
        ConfigurationDraft.requireVersion(log.label(), log.version(), expectedVersion);
        return log;
    }

    public ReplayLogConfig create(String name, ReplayLogSettings settings) {
        rejectSecondLog(name);
        return put(
                new ReplayLogConfig(name, settings, FirstVersion.next(), draft.nowMillis(), FilterSet.of(List.of())));
    }

    private ReplayLogConfig put(ReplayLogConfig after) {
        draft.putReplayLog(after);
        return after;
    }

    /** A VPN has at most one replay log. */
    private void rejectSecondLog(String name) {
        ReplayLogConfig existing = draft.replayLog();
        if (existing == null) {
            return;
        }
        if (existing.name().equals(name)) {
            throw draft.alreadyExists(existing.label());
        }
        throw BrokerException.refused(
                ErrorCode.NOT_ALLOWED,
                ReplayLogConfig.label(name),
                "VPN '" + draft.vpn() + "' has " + existing.label(),
                "one replay log per VPN; delete the other first");
    }

    public ReplayLogConfig change(String name, ReplayLogSettings settings, long expectedVersion) {
        return put(requireAtVersion(name, expectedVersion).withSettings(settings));
    }

    public void delete(String name, long expectedVersion) {
        requireAtVersion(name, expectedVersion);
        draft.putReplayLog(null);
    }

    /** Adds a filter. It applies only to later publishes, and does not affect logged messages. */
    public void addFilter(String name, TopicFilter filter) {
        ReplayLogConfig before = require(name);
        if (before.filters().filters().contains(filter)) {
            throw new BrokerException(
                    ErrorCode.ALREADY_EXISTS,
                    "topic filter '" + filter.text() + "' already exists on " + before.label());
        }
        List<TopicFilter> filters = new ArrayList<>(before.filters().filters());
        filters.add(filter);
        replaceFilters(before, filters);
    }

    public void removeFilter(String name, TopicFilter filter) {
        ReplayLogConfig before = require(name);
        List<TopicFilter> filters = new ArrayList<>(before.filters().filters());
        if (!filters.remove(filter)) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND, "topic filter '" + filter.text() + "' does not exist on " + before.label());
        }
        replaceFilters(before, filters);
    }

    void replaceFilters(ReplayLogConfig before, Collection<TopicFilter> filters) {
        draft.putReplayLog(before.withFilters(filters));
    }
}
