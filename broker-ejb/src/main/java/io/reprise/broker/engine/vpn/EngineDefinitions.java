package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.VpnDefinitions;
import io.reprise.broker.engine.change.VpnExport;
import io.reprise.broker.engine.change.VpnImport;
import io.reprise.broker.engine.change.VpnImportPlan;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.DefinitionProblem;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.DefinitionsDocument;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.vpn.VpnName;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Exports and imports the definitions of a broker's VPNs. Each VPN's commit thread plans its changes, and plans them
 * again when it applies them. It applies either exactly the original plan or nothing [LOG.md L6, ADR 0018]. Stateless.
 */
record EngineDefinitions(Vpns vpns, InstantSource clock) implements BrokerDefinitions {
    private static final List<PlannedAction> MODIFYING_ACTIONS =
            List.of(PlannedAction.CREATE, PlannedAction.CHANGE, PlannedAction.DELETE);

    /** Finds and creates the broker's VPNs. */
    interface Vpns {
        /** Returns null if no VPN has that name. */
        @Nullable
        VpnSupervisor find(String name);

        /** Creates a VPN, and returns when it is served. */
        void create(VpnName name, VpnSettings settings);

        /** Returns the steps that run at a VPN's owner, which is this server unless it is part of a cluster. */
        default VpnDefinitions atOwner(String name) {
            return LocalDefinitions.of(name, find(name));
        }
    }

    private record PlannedVpnImport(VpnDefinition vpn, boolean isNew, VpnImportPlan plan) {
        boolean changesAnything() {
            return plan.keepsSubscriptions()
                    || plan.changes().stream().anyMatch(change -> MODIFYING_ACTIONS.contains(change.action()));
        }
    }

    @Override
    public Definitions export(List<String> vpnNames) {
        return new Definitions(vpnNames.stream()
                .sorted()
                .map(name -> vpns.atOwner(name).export())
                .toList());
    }

    @Override
    public List<DataLoss> lossesOfDeletion(String vpnName) {
        return vpns.atOwner(vpnName).lossesOfDeletion();
    }

    @Override
    public ImportPlan importDocument(DefinitionsDocument document, ImportOptions options) {
        if (options.onConflict() == OnConflict.MERGE) {
            return merge(document, options);
        }
        LossLimit limit = LossLimit.of(options);
        List<DefinitionProblem> problems = new ArrayList<>(document.problems());
        // The unreadable parts of the document are unknown, so nothing may be deleted for being absent from it.
        ImportOptions planOptions = problems.isEmpty()
                ? options
                : new ImportOptions(
                        options.dryRun(), false, false, options.onConflict(), options.expected(), options.lossLimit());
        List<PlannedVpnImport> planned = new ArrayList<>();
        for (VpnDefinition read : document.readable().vpns()) {
            VpnDefinition vpn = overExisting(read, document, options);
            problems.addAll(VpnImport.validate(vpn));
            planned.add(plan(vpn, planOptions, problems));
        }
        planned.forEach(each -> problems.addAll(each.plan().problems()));
        ImportConsequences consequences = new ImportConsequences(vpns);
        planned.forEach(each -> consequences.add(each.vpn(), each.plan().changes(), each.isNew()));
        boolean applied = problems.isEmpty() && !options.dryRun();
        List<DataLoss> losses = consequences.losses();
        if (applied) {
            limit.require(losses);
            apply(planned, options);
        }
        return new ImportPlan(
                applied,
                planned.stream().flatMap(each -> each.plan().changes().stream()).toList(),
                List.copyOf(problems),
                losses.stream().map(limit::announce).toList(),
                limit.raisedTo(losses),
                losses.stream().anyMatch(limit::isExceededBy),
                consequences.warnings());
    }

    private VpnDefinition overExisting(VpnDefinition read, DefinitionsDocument document, ImportOptions options) {
        VpnDefinition vpn = options.onConflict() == OnConflict.KEEP ? withKeptDefaults(read, document) : read;
        return document.named().overExisting(vpn, () -> currentOrInitial(vpn.name(), exportExisting(List.of(vpn))));
    }

    /** If the VPN keeps its own retry defaults, the document's endpoints get those. */
    private VpnDefinition withKeptDefaults(VpnDefinition vpn, DefinitionsDocument document) {
        if (vpns.find(vpn.name()) == null) {
            return vpn;
        }
        VpnSettings kept = vpns.atOwner(vpn.name()).export().settings();
        return RetryDefaults.of(kept).equals(RetryDefaults.NONE)
                ? vpn
                : document.named().withDefaultsOf(kept, vpn);
    }

    /** Completes the document from the current settings, and imports it only if they are still current. */
    private ImportPlan merge(DefinitionsDocument document, ImportOptions options) {
        List<VpnDefinition> wanted = document.readable().vpns();
        Definitions current = options.expected().orElseGet(() -> exportExisting(wanted));
        List<VpnDefinition> merged = wanted.stream()
                .map(vpn -> document.named().merge(vpn, currentOrInitial(vpn.name(), current)))
                .toList();
        return importDocument(
                new DefinitionsDocument(new Definitions(merged), document.problems()),
                new ImportOptions(
                        options.dryRun(),
                        options.prune(),
                        options.pruneMessages(),
                        OnConflict.REPLACE,
                        Optional.of(current),
                        options.lossLimit()));
    }

    private Definitions exportExisting(List<VpnDefinition> wanted) {
        return export(wanted.stream()
                .map(VpnDefinition::name)
                .filter(name -> vpns.find(name) != null)
                .toList());
    }

    private VpnDefinition currentOrInitial(String name, Definitions current) {
        return current.vpns().stream()
                .filter(vpn -> vpn.name().equals(name))
                .findFirst()
                .orElseGet(() -> VpnExport.ofNewVpn(name, clock));
    }

    private static DefinitionProblem problem(VpnDefinition vpn, BrokerException refusal) {
        return new DefinitionProblem(refusal.code(), "VPN '" + vpn.name() + "': " + refusal.getMessage());
    }

    private PlannedVpnImport plan(VpnDefinition vpn, ImportOptions options, List<DefinitionProblem> problems) {
        boolean isNew = vpns.find(vpn.name()) == null;
        requireExpected(vpn, isNew, options, problems);
        if (!isNew) {
            return new PlannedVpnImport(vpn, false, vpns.atOwner(vpn.name()).plan(vpn, options));
        }
        try {
            VpnName.of(vpn.name());
        } catch (BrokerException invalidName) {
            problems.add(problem(vpn, invalidName));
        }
        VpnImportPlan plan = VpnImport.plan(ConfigurationDraft.ofNewVpn(vpn.name(), clock), vpn, options);
        return new PlannedVpnImport(
                vpn, true, new VpnImportPlan(markVpnAsCreated(plan.changes()), plan.problems(), false));
    }

    private static void requireExpected(
            VpnDefinition vpn, boolean isNew, ImportOptions options, List<DefinitionProblem> problems) {
        options.expected().ifPresent(expected -> {
            boolean existed =
                    expected.vpns().stream().anyMatch(each -> each.name().equals(vpn.name()));
            if (existed == isNew) {
                problems.add(new DefinitionProblem(
                        ErrorCode.VERSION_CONFLICT,
                        "VPN '" + vpn.name() + "' was " + (isNew ? "deleted" : "created")
                                + " since the definitions were read"));
            }
        });
    }

    /** Reports the VPN's own change as a creation, because a new VPN is created with the document's settings. */
    private static List<PlannedChange> markVpnAsCreated(List<PlannedChange> changes) {
        return changes.stream()
                .map(change -> isVpn(change) ? withAction(change, PlannedAction.CREATE, 0) : change)
                .toList();
    }

    static boolean isVpn(PlannedChange change) {
        return change.collection().equals(DefinitionNames.VPNS);
    }

    static PlannedChange withAction(PlannedChange change, PlannedAction action, long messages) {
        return new PlannedChange(
                change.vpn(),
                change.collection(),
                change.owner(),
                change.name(),
                action,
                action == PlannedAction.CREATE ? List.of() : change.attributes(),
                messages);
    }

    private void apply(List<PlannedVpnImport> planned, ImportOptions options) {
        List<String> changedVpns = new ArrayList<>();
        for (PlannedVpnImport each : planned) {
            try {
                if (each.isNew()) {
                    vpns.create(VpnName.of(each.vpn().name()), each.vpn().settings());
                    changedVpns.add(each.vpn().name() + " (made)");
                }
                if (each.changesAnything()) {
                    vpns.atOwner(each.vpn().name()).apply(each.vpn(), options, each.plan(), each.isNew());
                    changedVpns.add(each.vpn().name());
                }
            } catch (BrokerException refusal) {
                throw changedVpns.isEmpty() ? refusal : partialImportError(refusal, changedVpns);
            }
        }
    }

    private static BrokerException partialImportError(BrokerException refusal, List<String> changedVpns) {
        return new BrokerException(
                refusal.code(),
                refusal.getMessage() + " | already changed: VPNs " + String.join(", ", changedVpns)
                        + "; repeat the import to apply the rest",
                refusal);
    }
}
