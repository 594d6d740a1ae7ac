package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.VpnDefinitions;
import io.reprise.broker.engine.change.VpnExport;
import io.reprise.broker.engine.change.VpnImport;
import io.reprise.broker.engine.change.VpnImportPlan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.repair.DamagedVpn;
import io.reprise.broker.engine.replay.point.RestorePointCatalog;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.DefinitionProblem;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Exports and imports the definitions of a VPN that this server owns. */
record LocalDefinitions(VpnSupervisor supervisor) implements VpnDefinitions {
    static VpnDefinitions of(String name, @Nullable VpnSupervisor supervisor) {
        if (supervisor == null) {
            throw VpnSupervisor.notFound(name);
        }
        return new LocalDefinitions(supervisor);
    }

    @Override
    public VpnDefinition export() {
        DamagedVpn damaged = supervisor.damaged();
        if (damaged != null) {
            return VpnExport.of(supervisor.vpn(), damaged.configuration());
        }
        VpnCore core = supervisor.epoch().core();
        return core.callOnCommitter(state -> VpnExport.of(supervisor.vpn(), core.directory()));
    }

    @Override
    public VpnImportPlan plan(VpnDefinition wanted, ImportOptions options) {
        VpnCore core = supervisor.epoch().core();
        return core.callOnCommitter(state -> VpnImport.plan(ConfigurationDraft.of(core, state), wanted, options));
    }

    @Override
    public List<DataLoss> losses(VpnDefinition wanted, List<PlannedChange> changes) {
        return SettingLosses.of(supervisor.epoch(), wanted, changes);
    }

    @Override
    public List<String> brokenPoints(List<PlannedChange> deletions) {
        VpnEpoch epoch = supervisor.epoch();
        Set<List<String>> deleted = deletions.stream()
                .map(each -> List.of(each.collection(), each.name()))
                .collect(Collectors.toSet());
        boolean deletesLog =
                deletions.stream().anyMatch(each -> each.collection().equals(DefinitionNames.REPLAY_LOGS));
        List<EndpointConfig> endpoints = epoch.core().directory().all().stream()
                .filter(each -> deleted.contains(List.of(DefinitionNames.collection(each.kind()), each.name())))
                .toList();
        return epoch.state(RestorePointCatalog.class).brokenByDeletion(deletesLog, endpoints);
    }

    @Override
    public List<DataLoss> lossesOfDeletion() {
        return VpnDeletion.losses(supervisor.epoch());
    }

    @Override
    public void apply(VpnDefinition wanted, ImportOptions options, VpnImportPlan plan, boolean isNew) {
        VpnCore core = supervisor.epoch().core();
        LossLimit limit = LossLimit.of(options);
        core.configure(state -> {
                    ConfigurationDraft draft = ConfigurationDraft.of(core, state);
                    VpnImportPlan now = VpnImport.plan(draft, wanted, options);
                    requireSame(plan, now, isNew);
                    // No message can arrive between this count and the deletion.
                    limit.require(ImportConsequences.ofDeletions(now.changes()));
                    return draft.plan(core);
                })
                .await()
                .orThrow();
    }

    /** Only message counts may have changed since the plan was made. */
    private void requireSame(VpnImportPlan planned, VpnImportPlan now, boolean isNew) {
        if (!now.problems().isEmpty()) {
            throw new BrokerException(
                    now.problems().get(0).code(),
                    now.problems().stream().map(DefinitionProblem::text).collect(Collectors.joining(" | ")));
        }
        if (!comparable(planned, isNew).equals(comparable(now, isNew))) {
            throw new BrokerException(
                    ErrorCode.VERSION_CONFLICT,
                    "VPN '" + supervisor.vpn() + "' was changed while the import was planned");
        }
    }

    private static List<PlannedChange> comparable(VpnImportPlan plan, boolean isNew) {
        return plan.changes().stream()
                .filter(change -> !isNew || !EngineDefinitions.isVpn(change))
                .map(change -> EngineDefinitions.withAction(change, change.action(), 0))
                .toList();
    }
}
