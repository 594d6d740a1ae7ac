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
 * at a time advances it, and the VPN's commit thread reads each page between two commits.
 */
final class BrowseCursor {
    private static final int PAGE_SIZE = 256;

    private final long endpointId;
    private final @Nullable IdSearch search;
    private int priority = Lanes.PRIORITIES - 1;
    private long lastMsgId;

    BrowseCursor(long endpointId, @Nullable IdSearch search) {
        this.search = search;
        this.endpointId = endpointId;
    }

    /**
     * A message to browse.
     *
     * @param isCopy whether a replay added it; it then expires at {@code expirationMillis} instead of the time in its
     *     metadata
     * @param expirationMillis a copy's expiration time, in epoch milliseconds; 0 means never
     * @param scheduledMillis the earliest time of its first delivery, in epoch milliseconds; 0 after that delivery
     */
    record BrowseItem(
            int lane, long msgId, int attempts, boolean isCopy, long expirationMillis, long scheduledMillis) {}

    /** Returns the next page. It is empty at the end of the backlog, or if the endpoint was deleted. */
    List<BrowseItem> page(VpnState state) {
        EndpointState endpoint = state.endpoint(endpointId);
        List<BrowseItem> page = List.of();
        int currentPriority = priority;
        long afterMsgId = lastMsgId;
        while (endpoint != null && page.isEmpty() && currentPriority >= 0) {
            page = page(endpoint, currentPriority, afterMsgId);
            currentPriority--;
            afterMsgId = 0;
        }
        return page;
    }

    void advancePast(BrowseItem item) {
        priority = Lanes.priority(item.lane());
        lastMsgId = item.msgId();
    }

    private List<BrowseItem> page(EndpointState endpoint, int priority, long afterMsgId) {
        if (search == null) {
            return scan(endpoint, priority, afterMsgId);
        }
        long indexedTo = search.indexedTo(priority);
        List<Long> hits = search.hits(priority, afterMsgId, indexedTo, PAGE_SIZE);
        return hits.isEmpty()
                ? scan(endpoint, priority, Math.max(afterMsgId, indexedTo))
                : hits.stream().map(msgId -> item(endpoint, priority, msgId)).toList();
    }

    private static List<BrowseItem> scan(EndpointState endpoint, int priority, long afterMsgId) {
        List<BrowseItem> items = new ArrayList<>();
        for (int lane : endpoint.laneNumbers()) {
            if (Lanes.priority(lane) == priority) {
                int maxSize = items.size() + PAGE_SIZE;
                endpoint.forEachInLane(lane, afterMsgId + 1, msgId -> {
                    items.add(item(endpoint, lane, msgId));
                    return items.size() < maxSize;
                });
            }
        }
        items.sort(Comparator.comparingLong(BrowseItem::msgId));
        return items.size() > PAGE_SIZE ? List.copyOf(items.subList(0, PAGE_SIZE)) : items;
    }

    private static BrowseItem item(EndpointState endpoint, int lane, long msgId) {
        boolean hasFailed =
                endpoint.attempts(msgId) > 0 || endpoint.note(msgId).strikes().isPresent();
        return new BrowseItem(
                lane,
                msgId,
                endpoint.attempts(msgId),
                endpoint.isCopy(msgId),
                endpoint.expirationMillis(msgId),
                hasFailed ? 0 : endpoint.delayedUntilMillis(msgId));
    }
}
