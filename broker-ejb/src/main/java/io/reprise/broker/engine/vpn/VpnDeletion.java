package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.DeadMessageQueues;
import io.reprise.broker.engine.change.VpnSteps;
import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.EndpointEntities;
import io.reprise.broker.engine.endpoint.VpnConfig;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.EndpointDeleted;
import io.reprise.broker.engine.repair.DamagedVpn;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Deletes a VPN. Its commit thread plans the deletion, removes the VPN's row in its last commit, and accepts nothing
 * afterwards. Later operations are rejected, so no accepted message is lost.
 */
final class VpnDeletion {
    private static final int MAX_LISTED = 5;

    private final VpnSupervisor supervisor;
    private final VpnCore core;
    private final EndpointDirectory directory;

    private VpnDeletion(VpnSupervisor supervisor, VpnCore core) {
        this.supervisor = supervisor;
        this.core = core;
        this.directory = core.directory();
    }

    /** @throws BrokerException as {@link BrokerSpi#deleteVpn} says; then nothing has changed */
    static void run(VpnSupervisor supervisor, long expectedVersion) {
        if (supervisor.vpn().equals(Broker.DEFAULT_VPN)) {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, "VPN '" + supervisor.vpn() + "' can't be deleted");
        }
        DamagedVpn damaged = supervisor.damaged();
        if (damaged != null) {
            damaged.delete(expectedVersion);
            return;
        }
        VpnCore core = supervisor.epoch().core();
        VpnDeletion deletion = new VpnDeletion(supervisor, core);
        core.configure(state -> deletion.plan(state, expectedVersion)).await().orThrow();
    }

    /** Counts the data that does not prevent the deletion, and so is lost with it. Blocks on the database. */
    static List<DataLoss> losses(VpnEpoch epoch) {
        VpnCore core = epoch.core();
        Map<DataLoss.Kind, Long> counts = new TreeMap<>();
        counts.put(DataLoss.Kind.HISTORY_BYTES, epoch.state(HistoryWriter.class).bytesBeyond(VpnSettings.DEFAULTS));
        counts.put(
                DataLoss.Kind.SNAPSHOTS,
                core.callOnCommitter(state -> state.snapshots().messages()));
        counts.put(DataLoss.Kind.CACHED_MESSAGES, epoch.live().statistics().cachedMsgs());
        counts.put(DataLoss.Kind.DUPLICATE_IDS, core.callOnCommitter(state ->
                (long) state.keys().duplicateIdCount()));
        return counts.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(each -> DataLoss.of(core.store().vpn(), "its deletion destroys", each.getValue(), each.getKey()))
                .toList();
    }

    private ConfigurationPlan plan(VpnState state, long expectedVersion) {
        VpnConfig vpn = directory.vpn();
        VpnSteps.requireVersion(vpn, expectedVersion);
        requireEmpty(state);
        List<EndpointConfig> endpoints = List.copyOf(directory.all());
        return new ConfigurationPlan(
                endpoints.stream()
                        .<Effect>map(queue -> new EndpointDeleted(queue.id()))
                        .toList(),
                writes -> {
                    endpoints.forEach(queue -> writes.delete(EndpointEntities.toEntity(supervisor.vpn(), queue)));
                    writes.delete(vpn.row());
                },
                this::onCommitted);
    }

    private void requireEmpty(VpnState state) {
        List<String> remaining = new ArrayList<>();
        for (EndpointConfig endpoint : directory.all()) {
            long messages = core.holdings(endpoint, state).total();
            if (endpoint.kind() != EndpointKind.QUEUE || !endpoint.name().equals(DeadMessageQueues.DEFAULT)) {
                remaining.add(endpoint.label());
            } else if (messages > 0) {
                remaining.add(messages + " messages on " + endpoint.label());
            } else if (!endpoint.subscriptions().isEmpty()) {
                remaining.add("subscriptions of " + endpoint.label());
            }
        }
        if (directory.replayLog() != null) {
            remaining.add("its replay log");
        }
        if (!state.branches().isEmpty()) {
            remaining.add(state.branches().size() + " prepared branches");
        }
        if (!state.heuristics().isEmpty()) {
            remaining.add(state.heuristics().size() + " heuristic outcomes");
        }
        if (!remaining.isEmpty()) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "deletion of VPN '" + supervisor.vpn() + "'",
                    remaining.size() > MAX_LISTED ? remaining.subList(0, MAX_LISTED) + " and more" : remaining,
                    "nothing but its empty dead message queue");
        }
    }

    /** Runs on the committer thread once the deletion is stored. */
    private void onCommitted() {
        supervisor.markDeleted();
        core.close(new Rejected(ErrorCode.NOT_FOUND, "VPN '" + supervisor.vpn() + "' was deleted"));
    }
}
