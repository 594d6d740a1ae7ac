package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Horizon;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far the commit being built ({@link Draft}) advances the delivery horizons. A horizon is the highest message id, per endpoint
 * and priority, that may reach an application without a further log write [LOG.md L24]. Used only by the committer thread.
 */
public final class DraftHorizons {
    /** How far a horizon is moved ahead. After a crash, that many messages may have had an unrecorded delivery. */
    public static final int AHEAD_IDS = 1_000;

    private final VpnState state;
    private final Map<Key, Long> reserved = new LinkedHashMap<>();

    private record Key(long endpointId, int priority) {}

    DraftHorizons(VpnState state) {
        this.state = state;
    }

    public boolean isEmpty() {
        return reserved.isEmpty();
    }

    /**
     * Advances the horizon past a new message if the backlog is short, because the message may then be delivered
     * immediately.
     *
     * @param addedMessages the number of messages that the draft entry adds to the endpoint
     */
    void expect(Placement placement, long msgId, long addedMessages) {
        EndpointState endpoint = state.endpoint(placement.endpointId());
        int priority = Lanes.priority(placement.lane());
        if (endpoint != null
                && !endpoint.replay().state().holdsBack()
                && msgId > horizon(endpoint, priority) - AHEAD_IDS / 2
                && endpoint.messages() + addedMessages < AHEAD_IDS / 2) {
            reserve(endpoint.id(), priority, msgId + AHEAD_IDS);
        }
    }

    /** Advances the horizon of a priority to the given id, unless it is already there. */
    public void reserve(long endpointId, int priority, long msgId) {
        EndpointState endpoint = state.endpoint(endpointId);
        if (endpoint != null && msgId > horizon(endpoint, priority)) {
            reserved.put(new Key(endpointId, priority), msgId);
        }
    }

    /**
     * Returns the horizon to reserve for the delivery of a message. It covers the next 500 messages of its priority,
     * however far apart their ids are, and never more than {@link #AHEAD_IDS} messages.
     */
    public static long horizonFor(@Nullable EndpointState endpoint, int priority, long msgId) {
        int half = AHEAD_IDS / 2;
        if (endpoint == null || msgId + half <= endpoint.horizon(priority)) {
            return msgId + AHEAD_IDS;
        }
        PriorityQueue<Long> nearest = new PriorityQueue<>(Comparator.reverseOrder());
        nearest.add(msgId);
        for (int lane : endpoint.laneNumbers()) {
            if (Lanes.priority(lane) == priority) {
                endpoint.forEachInLane(
                        lane, msgId + 1, id -> nearest.add(id) && (nearest.size() <= half || nearest.remove() != id));
            }
        }
        return Math.max(msgId + AHEAD_IDS, nearest.element() + half);
    }

    private long horizon(EndpointState endpoint, int priority) {
        return reserved.isEmpty()
                ? endpoint.horizon(priority)
                : reserved.getOrDefault(new Key(endpoint.id(), priority), endpoint.horizon(priority));
    }

    public void forEach(Consumer<Effect> action) {
        reserved.forEach((key, msgId) -> action.accept(new Horizon(key.endpointId(), key.priority(), msgId)));
    }
}
