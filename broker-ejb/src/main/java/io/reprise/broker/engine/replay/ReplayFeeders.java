package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.duty.Duty;
import io.reprise.broker.engine.duty.SteadyDuty;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.work.SerialWork;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Keeps the running replays of a VPN going: each endpoint's {@link ReplayFeeder} works when it is woken, one thread at a time. Woken by
 * the commits that make room or change something, by consumers that come and go, and now and then for all, which also resumes what ran
 * before a restart. Any thread.
 */
public final class ReplayFeeders implements Duty {
    private final VpnCore core;
    private final LogReader log;
    private final Executor executor;
    private final Map<Long, SerialWork> feeders = new ConcurrentHashMap<>();

    /** @param executor where feeders work; they block for the database */
    ReplayFeeders(VpnCore core, Executor executor) {
        this.core = core;
        this.log = new LogReader(core.store(), core.entries());
        this.executor = executor;
    }

    /** An endpoint's replay may go on, or has changed. Only hands over. */
    public void wake(long endpointId) {
        feeders.computeIfAbsent(endpointId, this::feeder).signal();
    }

    private SerialWork feeder(long endpointId) {
        ReplayFeeder feeder = new ReplayFeeder(core, log, core.clock(), endpointId);
        String name =
                "replay of endpoint " + endpointId + " of VPN '" + core.store().vpn() + "'";
        return new SerialWork(executor, new SteadyDuty(name, () -> feeder.run(() -> wake(endpointId))));
    }

    @Override
    public void runOnce() {
        if (feeders.isEmpty() && core.figures().runningReplays() == 0) {
            return;
        }
        Set<Long> running = core.atBoundary(state -> state.endpoints().stream()
                .filter(endpoint -> endpoint.replay().state().isRunning())
                .map(EndpointState::id)
                .collect(Collectors.toSet()));
        feeders.keySet().retainAll(running);
        core.replays().forgetStallsExcept(running);
        running.forEach(this::wake);
    }
}
