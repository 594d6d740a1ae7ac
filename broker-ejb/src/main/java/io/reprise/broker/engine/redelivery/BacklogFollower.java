package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reports, page by page, which messages have joined and left an endpoint since the last call. Used only on the committer thread. */
final class BacklogFollower implements LongConsumer {
    private static final int PAGE_SIZE = 2_000;

    private final long endpointId;
    /** Holds only ids that were reported as added, so it cannot outgrow the backlog that the reader knows. */
    private final PackedTable removed = new PackedTable(1);

    private @Nullable EndpointReplay replay;
    private long lastMsgId;

    /**
     * @param startsOver whether all earlier reports are void, because a replay has changed the backlog
     * @param added the new messages in id order, each with the id of its original, or 0
     * @param isLast whether the reader is now up to date
     */
    record Changes(boolean startsOver, List<Long> removed, Map<Long, Long> added, boolean isLast) {}

    BacklogFollower(long endpointId) {
        this.endpointId = endpointId;
    }

    @Override
    public void accept(long removedMsgId) {
        if (removedMsgId <= lastMsgId) {
            removed.put(removedMsgId);
        }
    }

    Changes next(VpnState state) {
        EndpointState endpoint = state.endpoint(endpointId);
        if (endpoint == null) {
            return new Changes(true, List.of(), Map.of(), true);
        }
        if (replay == null) {
            endpoint.watchRemovals(this);
        }
        boolean startsOver = !endpoint.replay().equals(replay);
        if (startsOver) {
            replay = endpoint.replay();
            removed.clear();
            lastMsgId = 0;
        }
        List<Long> gone = takeRemoved();
        Map<Long, Long> added = new LinkedHashMap<>();
        for (long msgId : MessagePages.after(state, endpointId, lastMsgId, PAGE_SIZE)) {
            added.put(msgId, endpoint.note(msgId).rootMsgId());
            lastMsgId = msgId;
        }
        return new Changes(startsOver, gone, added, removed.isEmpty() && added.size() < PAGE_SIZE);
    }

    private List<Long> takeRemoved() {
        List<Long> ids = new ArrayList<>();
        for (long[] row = removed.first(); row != null && ids.size() < PAGE_SIZE; row = removed.first()) {
            removed.remove(row);
            ids.add(row[0]);
        }
        return ids;
    }
}
