package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Pages through an endpoint's ids, regardless of priority. Runs on the VPN's commit thread, between commits. */
final class MessagePages {
    private MessagePages() {}

    /** Returns up to {@code limit} ids greater than {@code msgId}. A shorter page is the last. */
    static List<Long> after(VpnState state, long endpointId, long msgId, int limit) {
        return between(state.endpoint(endpointId), msgId, Long.MAX_VALUE, limit);
    }

    private static List<Long> between(@Nullable EndpointState endpoint, long afterMsgId, long throughMsgId, int limit) {
        TreeSet<Long> ids = new TreeSet<>();
        if (endpoint != null) {
            for (int lane : endpoint.laneNumbers()) {
                // A lane ends at its first id that is too high for the page, because there may be thousands.
                endpoint.forEachInLane(
                        lane,
                        afterMsgId + 1,
                        id -> id <= throughMsgId && ids.add(id) && (ids.size() <= limit || ids.pollLast() != id));
            }
        }
        return List.copyOf(ids);
    }

    /**
     * Returns up to {@code limit} ids less than {@code msgId}, highest first. A shorter page is the last. A backlog can only be read upwards, so
     * this reads a range below the id, which it doubles while the page has room, and halves if it holds more than a page.
     */
    static List<Long> before(VpnState state, long endpointId, long msgId, int limit) {
        EndpointState endpoint = state.endpoint(endpointId);
        List<Long> ids = new ArrayList<>();
        long high = endpoint == null ? 0 : Math.min(msgId - 1, endpoint.lastMsgId());
        long width = limit;
        while (high > 0 && ids.size() < limit) {
            long low = Math.max(0, high - width);
            List<Long> found = between(endpoint, low, high, limit + 1);
            if (found.size() > limit) {
                width /= 2;
            } else {
                ids.addAll(found);
                high = low;
                width *= 2;
            }
        }
        return ids.stream().sorted(Comparator.reverseOrder()).limit(limit).toList();
    }
}
