package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.maintenance.FaultTolerantTask;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.work.SerialWork;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Drives a VPN's running replays. Each endpoint's {@link ReplayFeeder} runs when it is woken, on one thread at a time.
 * Commits that free room or change the replay wake it, as do consumers that bind or unbind. A periodic run wakes all
 * feeders, which also resumes replays after a restart. Thread-safe.
 */
public final class ReplayFeeders implements BackgroundTask {
    private final VpnCore core;
    private final LogReader log;
    private final Executor executor;
    private final Runnable onEnd;
    private final Map<Long, SerialWork> feeders = new ConcurrentHashMap<>();

    /**
     * @param executor runs the feeders, which block on the database
     * @param onEnd called when a replay may have ended
     */
    public ReplayFeeders(VpnCore core, Executor executor, Runnable onEnd) {
        this.onEnd = onEnd;
        this.core = core;
        this.log = new LogReader(core.store(), core.entries());
        this.executor = executor;
    }

    /** Schedules an endpoint's feeder, because its replay can continue or has changed. Does not block. */
    public void wake(long endpointId) {
        feeders.computeIfAbsent(endpointId, this::feeder).signal();
    }

    private SerialWork feeder(long endpointId) {
        ReplayFeeder feeder = new ReplayFeeder(core, log, core.clock(), endpointId, onEnd);
        String name =
                "replay of endpoint " + endpointId + " of VPN '" + core.store().vpn() + "'";
        return new SerialWork(executor, new FaultTolerantTask(name, () -> feeder.run(() -> wake(endpointId)))::runOnce);
    }

    @Override
    public void runOnce() {
        if (feeders.isEmpty() && core.summary().runningReplays() == 0) {
            return;
        }
        Set<Long> running = core.callOnCommitter(state -> state.endpoints().stream()
                .filter(endpoint -> endpoint.replay().state().isRunning())
                .map(EndpointState::id)
                .collect(Collectors.toSet()));
        feeders.keySet().retainAll(running);
        core.replays().forgetAllExcept(running);
        running.forEach(this::wake);
    }
}
