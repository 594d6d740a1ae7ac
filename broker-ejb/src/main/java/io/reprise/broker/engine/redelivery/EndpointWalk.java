package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.deliver.IdSearch;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A browser's position in a backlog. It pages through the messages by descending priority, and then by id. One thread
 * at a time advances it, and the committer reads each page between two entries.
 */
final class EndpointWalk {
    private static final int PAGE = 256;

    private final long endpointId;
    private final @Nullable IdSearch search;
    private int priority = Lanes.PRIORITIES - 1;
    private long lastMsgId;

    EndpointWalk(long endpointId, @Nullable IdSearch search) {
        this.search = search;
        this.endpointId = endpointId;
    }

    /**
     * A message to browse.
     *
     * @param isCopy whether a replay added it; it then expires at {@code expirationMillis} instead of the time in its
     *     slot
     * @param expirationMillis a copy's expiration time, in epoch milliseconds; 0 means never
     */
    record Step(int lane, long msgId, int attempts, boolean isCopy, long expirationMillis) {}

    /** Returns the next page. It is empty at the end of the backlog, or if the endpoint was deleted. */
    List<Step> page(VpnState state) {
        EndpointState endpoint = state.endpoint(endpointId);
        List<Step> page = List.of();
        int from = priority;
        long after = lastMsgId;
        while (endpoint != null && page.isEmpty() && from >= 0) {
            page = page(endpoint, from, after);
            from--;
            after = 0;
        }
        return page;
    }

    void passed(Step step) {
        priority = Lanes.priority(step.lane());
        lastMsgId = step.msgId();
    }

    private List<Step> page(EndpointState endpoint, int priority, long after) {
        if (search == null) {
            return scan(endpoint, priority, after);
        }
        long indexedTo = search.indexedTo(priority);
        List<Long> hits = search.hits(priority, after, indexedTo, PAGE);
        return hits.isEmpty()
                ? scan(endpoint, priority, Math.max(after, indexedTo))
                : hits.stream().map(msgId -> step(endpoint, priority, msgId)).toList();
    }

    private static List<Step> scan(EndpointState endpoint, int priority, long after) {
        List<Step> steps = new ArrayList<>();
        for (int lane : endpoint.laneNumbers()) {
            if (Lanes.priority(lane) == priority) {
                int most = steps.size() + PAGE;
                endpoint.forEachInLane(lane, after + 1, msgId -> {
                    steps.add(step(endpoint, lane, msgId));
                    return steps.size() < most;
                });
            }
        }
        steps.sort(Comparator.comparingLong(Step::msgId));
        return steps.size() > PAGE ? List.copyOf(steps.subList(0, PAGE)) : steps;
    }

    private static Step step(EndpointState endpoint, int lane, long msgId) {
        return new Step(
                lane, msgId, endpoint.attempts(msgId), endpoint.isCopy(msgId), endpoint.expirationMillis(msgId));
    }
}
