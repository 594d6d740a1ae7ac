package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.VpnConfig;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Removes expired messages without waiting for a consumer to reach them [LOG.md L19]. It keeps the
 * {@link ExpiringLane}s ordered by due time, so a run visits only changed endpoints and the groups of messages (lanes)
 * that are due. Used by one thread at a time, except for {@link #changed}.
 */
public final class ExpirySweeper implements BackgroundTask {
    private final VpnCore core;
    private final InstantSource clock;
    private final EndpointTurns turns;
    private final Set<Long> changed = ConcurrentHashMap.newKeySet();
    private final Map<Long, Map<Integer, ExpiringLane>> lanes = new HashMap<>();
    private final TreeSet<ExpiringLane> schedule = new TreeSet<>(Comparator.comparingLong(ExpiringLane::dueMillis)
            .thenComparingLong(ExpiringLane::endpointId)
            .thenComparingInt(ExpiringLane::number));

    /** The VPN's settings decide for all endpoints. Null before the first run. */
    private @Nullable VpnConfig seenVpn;

    public ExpirySweeper(VpnCore core, InstantSource clock) {
        this.core = core;
        this.clock = clock;
        this.turns = new EndpointTurns(clock);
    }

    /** Notes that an endpoint's backlog or settings have changed. Does not block. */
    void changed(long endpointId) {
        if (!changed.contains(endpointId)) {
            changed.add(endpointId);
        }
    }

    @Override
    public void runOnce() {
        turns.run(this::findDue);
    }

    @Override
    public boolean hasMore() {
        return turns.hasMore();
    }

    private void findDue() {
        VpnConfig vpn = core.directory().vpn();
        if (!vpn.equals(seenVpn)) {
            core.directory().all().forEach(endpoint -> changed(endpoint.id()));
            seenVpn = vpn;
        }
        if (!changed.isEmpty()) {
            refreshChanged();
        }
        long nowMillis = clock.millis();
        schedule.stream()
                .takeWhile(lane -> lane.dueMillis() <= nowMillis)
                .forEach(lane -> turns.add(lane.endpointId(), new LaneSweep(this, lane)));
    }

    private record LaneSweep(ExpirySweeper sweeper, ExpiringLane lane) implements EndpointTurns.Sweep {
        @Override
        public int nextPage() {
            int[] examined = {0};
            if (sweeper.isCurrent(lane)) {
                sweeper.reschedule(lane, () -> examined[0] = lane.sweepPage(sweeper.clock.millis()));
            }
            return examined[0];
        }

        @Override
        public boolean isDone() {
            return !lane.isSweeping() || !sweeper.isCurrent(lane);
        }
    }

    /** Between two pages, a lane may become empty, stop expiring, or lose its endpoint. */
    private boolean isCurrent(ExpiringLane lane) {
        return lanes.getOrDefault(lane.endpointId(), Map.of()).get(lane.number()) == lane;
    }

    private void refreshChanged() {
        List<Long> endpointIds = List.copyOf(changed);
        endpointIds.forEach(changed::remove);
        try {
            core.callOnCommitter(state ->
                            endpointIds.stream().collect(Collectors.toMap(id -> id, id -> expiringLanes(state, id))))
                    .forEach(this::refresh);
        } catch (RuntimeException e) {
            changed.addAll(endpointIds);
            throw e;
        }
    }

    /** The numbers of an endpoint's lanes whose messages expire, and its replay at the same commit. */
    private record Backlog(Set<Integer> numbers, EndpointReplay replay) {}

    private Backlog expiringLanes(VpnState state, long endpointId) {
        EndpointConfig config = core.directory().byId(endpointId);
        EndpointState endpoint = state.endpoint(endpointId);
        return config == null || endpoint == null || !core.directory().removesExpired(config)
                ? new Backlog(Set.of(), EndpointReplay.NONE)
                : new Backlog(
                        Arrays.stream(endpoint.laneNumbers())
                                .filter(Lanes::expires)
                                .boxed()
                                .collect(Collectors.toSet()),
                        endpoint.replay());
    }

    private void refresh(long endpointId, Backlog backlog) {
        Map<Integer, ExpiringLane> previous = lanes.getOrDefault(endpointId, Map.of());
        previous.values().forEach(schedule::remove);
        lanes.remove(endpointId);
        EndpointDispatch dispatch = core.dispatch().endpoint(endpointId);
        if (dispatch == null) {
            return;
        }
        for (int number : backlog.numbers()) {
            ExpiringLane existing = previous.get(number);
            ExpiringLane lane = existing == null ? new ExpiringLane(core, dispatch, number) : existing;
            lanes.computeIfAbsent(endpointId, none -> new HashMap<>()).put(number, lane);
            reschedule(lane, () -> lane.changed(backlog.replay()));
        }
    }

    private void reschedule(ExpiringLane lane, Runnable change) {
        schedule.remove(lane);
        try {
            change.run();
        } finally {
            schedule.add(lane);
        }
    }
}
