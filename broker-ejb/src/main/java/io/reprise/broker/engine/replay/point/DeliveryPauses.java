package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.RestorePointGate;
import io.reprise.broker.engine.feature.NodeCommits;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.replay.DeliveryPause;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RestorePoint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A VPN's pauses of delivery during one ownership epoch. They are not stored, so none outlasts its owner [LOG.md L39]. Thread-safe. The
 * monitor only guards the limit on their number.
 */
public final class DeliveryPauses {
    static final int MAX_PAUSES = 16;

    private static final System.Logger LOG = SafeLogger.of(DeliveryPauses.class);

    private final VpnCore core;
    private final NodeCommits commits;
    private final Map<String, Pause> pauses = new ConcurrentHashMap<>();

    /** @param drainedAt set when the pause is first reported as drained, which is before any snapshot begins */
    private record Pause(
            String id,
            EndpointNames names,
            List<RestorePointGate> gates,
            Instant end,
            AwaitedCommits commits,
            AtomicReference<@Nullable PointPosition> drainedAt) {}

    private record Deliveries(long open, PointPosition position) {}

    public DeliveryPauses(VpnCore core, NodeCommits commits) {
        this.core = core;
        this.commits = commits;
    }

    DeliveryPause begin(EndpointNames names, Duration limit) {
        if (limit.compareTo(Duration.ofSeconds(1)) < 0 || limit.compareTo(DeliveryPause.MAX_LIMIT) > 0) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "limit of a pause of delivery",
                    limit,
                    "1–" + DeliveryPause.MAX_LIMIT.toSeconds() + " s");
        }
        core.requireDatabase();
        List<RestorePointGate> gates = ChosenEndpoints.resolve(core, names).stream()
                .map(endpoint -> core.dispatchOf(endpoint).restorePointGate())
                .toList();
        String id = UUID.randomUUID().toString();
        AwaitedCommits awaited = new AwaitedCommits(core, commits, endpointIds(gates));
        Pause pause = new Pause(id, names, gates, core.clock().instant().plus(limit), awaited, new AtomicReference<>());
        add(pause);
        try {
            core.timer().schedule(limit.toMillis(), () -> expire(id));
            return view(pause);
        } catch (RuntimeException e) {
            remove(id);
            throw e;
        }
    }

    private synchronized void add(Pause pause) {
        if (pauses.size() >= MAX_PAUSES) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "pause of delivery",
                    "the VPN has " + MAX_PAUSES + " pauses",
                    "a new one after another has ended");
        }
        pause.gates().forEach(RestorePointGate::close);
        pauses.put(pause.id(), pause);
    }

    DeliveryPause status(String id) {
        return view(require(id));
    }

    List<DeliveryPause> all() {
        return pauses.values().stream().map(this::view).toList();
    }

    private DeliveryPause view(Pause pause) {
        Deliveries deliveries = core.callOnCommitter(state -> countOpen(pause, state));
        List<String> awaited = pause.commits().check(deliveries.open() == 0);
        long open = deliveries.open() == 0 ? awaited.size() : deliveries.open();
        if (open == 0) {
            pause.drainedAt().compareAndSet(null, deliveries.position());
        }
        long remainingMillis =
                Math.max(0, pause.end().toEpochMilli() - core.clock().millis());
        return new DeliveryPause(
                pause.id(), pause.names(), open, Duration.ofMillis(remainingMillis), AwaitedCommits.summarize(awaited));
    }

    /** Runs between two entries, when every delivery that has ended has its outcome in the log. */
    private Deliveries countOpen(Pause pause, VpnState state) {
        long open = pause.gates().stream()
                .mapToLong(gate -> gate.openDeliveries(core.dispatch(), state))
                .sum();
        return new Deliveries(
                open,
                new PointPosition(
                        RestorePoint.Source.PAUSE,
                        state.lastCommitNo(),
                        core.clock().millis(),
                        Map.of()));
    }

    /** Returns where the pause drained, after checking in the record that it has held since. Blocks on the database. */
    PointPosition position(String id) {
        Pause pause = require(id);
        PointPosition position = pause.drainedAt().get();
        if (position == null) {
            throw notExact(id, "it has not been reported as paused yet");
        }
        Set<Long> paused = endpointIds(pause.gates());
        new AckReader(core).visit(new CommitRange(position.commitNo() + 1, Long.MAX_VALUE), (group, msgId) -> {
            if (paused.contains(group.endpointId())) {
                throw notExact(id, core.dispatch().label(group.endpointId()) + " has acknowledged a message during it");
            }
        });
        return position;
    }

    private static Set<Long> endpointIds(List<RestorePointGate> gates) {
        return gates.stream().map(RestorePointGate::endpointId).collect(Collectors.toSet());
    }

    private static BrokerException notExact(String id, String cause) {
        return new BrokerException(
                ErrorCode.NOT_ALLOWED, "Pause " + id + " cannot give an exact restore point: " + cause);
    }

    EndpointNames endpoints(String id) {
        return require(id).names();
    }

    void resume(String id) {
        remove(require(id).id());
    }

    private void expire(String id) {
        if (remove(id)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Pause " + id + " of VPN '" + core.store().vpn() + "' has reached its limit; delivery resumes");
        }
    }

    private boolean remove(String id) {
        Pause pause = pauses.remove(id);
        if (pause != null) {
            pause.gates().forEach(RestorePointGate::open);
        }
        return pause != null;
    }

    private Pause require(String id) {
        Pause pause = pauses.get(id);
        if (pause == null) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND,
                    "pause '" + ErrorText.truncate(id) + "' does not exist in VPN '"
                            + core.store().vpn() + "'. A pause ends at its limit, and with a restart or a failover");
        }
        return pause;
    }
}
