package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.traffic.Traffic;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.model.management.WaitReason;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The flows bound to an endpoint, in the order in which they become active, and which of them are active. Guarded by the {@link DispatchMonitor}.
 */
final class BoundFlows {
    private final Set<EngineFlow> flows = new LinkedHashSet<>();
    private final Traffic traffic;
    private volatile boolean several;
    private long lastId;
    private @Nullable ErrorCode endCode;
    private String endReason = "";

    BoundFlows(Traffic traffic) {
        this.traffic = traffic;
    }

    /** Binds a flow. Throws if the endpoint has ended, has egress disabled or has reached {@code maxBindCount}. */
    void add(EngineFlow flow, EndpointConfig config, Instant now) {
        traffic.binds().add(now.toEpochMilli(), 0);
        ErrorCode code = endCode;
        if (code != null) {
            throw new BrokerException(code, "bind to " + config.label() + ": " + endReason);
        }
        // Artemis's applications expect a paused queue to accept consumers.
        if (!config.settings().egressEnabled() && !config.sources().isPausedByArtemis()) {
            traffic.add(Statistic.DISABLED_BIND_FAILURE_COUNT, 1);
            throw BrokerException.refused(
                    ErrorCode.EGRESS_DISABLED,
                    "bind to " + config.label(),
                    "egressEnabled=false",
                    "egressEnabled=true");
        }
        int max = config.settings().maxBindCount();
        if (flows.size() >= max) {
            traffic.add(Statistic.MAX_BIND_COUNT_EXCEEDED_BIND_FAILURE_COUNT, 1);
            throw BrokerException.refused(
                    ErrorCode.MAX_BIND_COUNT_REACHED,
                    "bind to " + config.label(),
                    (flows.size() + 1) + " flows",
                    "maxBindCount=" + max);
        }
        flows.add(flow);
        several = flows.size() > 1;
        traffic.add(Statistic.BIND_SUCCESS_COUNT, 1);
        flow.onBound(++lastId, now);
    }

    void remove(EngineFlow flow) {
        flows.remove(flow);
        several = flows.size() > 1;
    }

    /** Whether several flows share the endpoint's messages. Does not need the monitor. */
    boolean compete(EndpointSettings settings) {
        return several && settings.accessType() == AccessType.NON_EXCLUSIVE;
    }

    /** Deactivates all flows and rejects further binds. Returns the flows, which the caller must notify. */
    List<EngineFlow> end(ErrorCode code, String reason) {
        endCode = code;
        endReason = reason;
        return List.copyOf(flows);
    }

    /** Returns why a flow receives no messages; null if it is active. On an exclusive endpoint, only the first flow is. */
    @Nullable
    WaitReason whyInactive(EngineFlow flow, EndpointSettings settings) {
        if (endCode != null || !flows.contains(flow)) {
            return WaitReason.CLOSED;
        }
        if (!settings.egressEnabled()) {
            return WaitReason.EGRESS_DISABLED;
        }
        return settings.accessType() == AccessType.NON_EXCLUSIVE
                        || flows.iterator().next() == flow
                ? null
                : WaitReason.STANDBY;
    }

    /** Moves the paused flows to the end, in the order of their next probes. */
    void demotePaused() {
        List<EngineFlow> paused = flows.stream()
                .filter(EngineFlow::isPaused)
                .sorted(Comparator.comparingLong(EngineFlow::pausedUntilMillis))
                .toList();
        paused.forEach(flows::remove);
        flows.addAll(paused);
    }

    List<EngineFlow> all() {
        return List.copyOf(flows);
    }

    int size() {
        return flows.size();
    }

    int activeCount(EndpointSettings settings) {
        if (endCode != null || !settings.egressEnabled()) {
            return 0;
        }
        return settings.accessType() == AccessType.NON_EXCLUSIVE ? flows.size() : Math.min(1, flows.size());
    }

    Optional<String> describeUnfinishedCommit() {
        return all().stream()
                .flatMap(flow -> flow.describeUnfinishedCommit().stream())
                .findFirst();
    }
}
