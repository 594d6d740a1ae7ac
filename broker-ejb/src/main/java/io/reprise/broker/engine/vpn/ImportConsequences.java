package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.ImportWarnings;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/** Collects the losses and warnings of an import, before it is applied. Not thread-safe. */
final class ImportConsequences {
    private static final int MAX_WARNINGS = 100;

    private final EngineDefinitions.Vpns vpns;
    private final List<DataLoss> losses = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    ImportConsequences(EngineDefinitions.Vpns vpns) {
        this.vpns = vpns;
    }

    void add(VpnDefinition vpn, List<PlannedChange> changes, boolean isNew) {
        changes.stream()
                .filter(change -> change.messages() > 0)
                .map(ImportConsequences::ofDeletion)
                .forEach(losses::add);
        List<PlannedChange> changed = changes.stream()
                .filter(change -> change.action() == PlannedAction.CHANGE)
                .toList();
        if (!isNew && !changed.isEmpty()) {
            countAtOwner(vpn, changed);
        }
        warnings.addAll(ImportWarnings.of(vpn, changes));
    }

    private static DataLoss ofDeletion(PlannedChange change) {
        boolean isLog = change.collection().equals(DefinitionNames.REPLAY_LOGS);
        return DataLoss.of(
                change.vpn(),
                "pruning '" + change.name() + "' from " + change.collection() + " deletes",
                change.messages(),
                isLog ? DataLoss.Kind.LOGGED_MESSAGES : DataLoss.Kind.MESSAGES);
    }

    /** Another node cannot be asked until an upgrade is finalized, which must not prevent the import. */
    private void countAtOwner(VpnDefinition vpn, List<PlannedChange> changed) {
        try {
            losses.addAll(vpns.atOwner(vpn.name()).losses(vpn, changed));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.NOT_ALLOWED) {
                throw e;
            }
            warnings.add(
                    0,
                    "VPN '" + vpn.name() + "': The data that the new settings delete cannot be counted: "
                            + e.getMessage());
        }
    }

    List<DataLoss> losses() {
        return List.copyOf(losses);
    }

    List<String> warnings() {
        return warnings.stream().limit(MAX_WARNINGS).toList();
    }
}
