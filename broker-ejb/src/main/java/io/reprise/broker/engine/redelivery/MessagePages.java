package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.ArrayList;
import java.util.List;

/** Pages through an endpoint's ids, regardless of priority. Runs on the VPN's commit thread, between commits. */
final class MessagePages {
    private MessagePages() {}

    /** Returns up to {@code limit} ids greater than {@code msgId}. A shorter page is the last. */
    static List<Long> after(VpnState state, long endpointId, long msgId, int limit) {
        EndpointState endpoint = state.endpoint(endpointId);
        List<Long> ids = new ArrayList<>();
        if (endpoint != null) {
            for (int lane : endpoint.laneNumbers()) {
                int maxSize = ids.size() + limit;
                endpoint.forEachInLane(lane, msgId + 1, id -> {
                    ids.add(id);
                    return ids.size() < maxSize;
                });
            }
        }
        return ids.stream().sorted().limit(limit).toList();
    }
}
