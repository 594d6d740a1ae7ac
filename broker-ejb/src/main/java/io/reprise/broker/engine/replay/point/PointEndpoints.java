package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.topic.TopicName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Finds the endpoints of restore points that were deleted or created again. The record knows endpoints only by id, and a point for the
 * whole VPN has no names. A new endpoint therefore also counts as recreated if it attracts a message that a deleted one has consumed since
 * the point. Not thread-safe.
 */
final class PointEndpoints {

    private static final int MAX_DELETED = 1_000;

    private final VpnCore core;

    /** One of the latest acknowledgements of each endpoint, by its id. */
    private final Map<Long, Sample> samples = new HashMap<>();

    /** The same for the newest deleted endpoints. */
    private final TreeMap<Long, Orphan> deleted = new TreeMap<>();

    private record Sample(long commitNo, long msgId) {}

    private record Orphan(long commitNo, TopicName topic) {}

    PointEndpoints(VpnCore core) {
        this.core = core;
    }

    /** Notes an acknowledgement in this commit or a later one. */
    void acknowledged(long endpointId, long commitNo, long msgId) {
        samples.merge(
                endpointId,
                new Sample(commitNo, msgId),
                BinaryOperator.maxBy(Comparator.comparingLong(Sample::commitNo)));
    }

    /** Blocks on the database. */
    void noteDeletions() {
        for (long endpointId : samples.keySet().stream()
                .filter(id -> core.directory().byId(id) == null)
                .toList()) {
            Sample sample = Objects.requireNonNull(samples.get(endpointId));
            MessageSlot message = new LogReader(core.store(), core.entries()).slot(sample.msgId());
            samples.remove(endpointId);
            if (message != null) {
                deleted.merge(
                        endpointId,
                        new Orphan(sample.commitNo(), TopicName.of(message.topic())),
                        BinaryOperator.maxBy(Comparator.comparingLong(Orphan::commitNo)));
            }
            if (deleted.size() > MAX_DELETED) {
                deleted.pollFirstEntry();
            }
        }
    }

    boolean lacksAny(StoredPoint point) {
        List<EndpointConfig> existing =
                core.directory().all().stream().filter(point::isFor).toList();
        return existing.size()
                        < point.endpoints().queues().size()
                                + point.endpoints().topicEndpoints().size()
                || existing.stream().anyMatch(endpoint -> wasRecreated(point, endpoint));
    }

    boolean wasRecreated(StoredPoint point, EndpointConfig endpoint) {
        if (endpoint.createdMillis() <= point.position().timeMillis()) {
            return false;
        }
        if (!point.endpoints().equals(EndpointNames.ALL) && point.isFor(endpoint)) {
            return true;
        }
        return !endpoint.belongsToSession()
                && deleted.headMap(endpoint.id()).values().stream()
                        .filter(orphan -> orphan.commitNo() > point.commitNo())
                        .anyMatch(orphan -> endpoint.routingFilters().stream()
                                .anyMatch(filter -> !filter.isException() && filter.matches(orphan.topic())));
    }
}
