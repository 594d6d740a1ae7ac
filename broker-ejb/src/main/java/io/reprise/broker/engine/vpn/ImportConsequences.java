package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.ImportWarnings;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.spi.BrokenPoints;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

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
        losses.addAll(ofDeletions(changes));
        List<PlannedChange> changed = changes.stream()
                .filter(change -> change.action() == PlannedAction.CHANGE)
                .toList();
        if (!isNew && !changed.isEmpty()) {
            losses.addAll(vpns.atOwner(vpn.name()).losses(vpn, changed));
        }
        List<PlannedChange> deletions = changes.stream()
                .filter(change -> change.action() == PlannedAction.DELETE)
                .toList();
        if (!deletions.isEmpty()) {
            BrokenPoints.describe(vpns.atOwner(vpn.name()).brokenPoints(deletions))
                    .ifPresent(broken -> warnings.add("VPN '" + vpn.name() + "': " + broken + "."));
        }
        warnings.addAll(ImportWarnings.of(vpn, changes));
    }

    static List<DataLoss> ofDeletions(List<PlannedChange> changes) {
        return changes.stream()
                .filter(change -> change.messages() > 0)
                .map(ImportConsequences::ofDeletion)
                .toList();
    }

    private static DataLoss ofDeletion(PlannedChange change) {
        boolean isLog = change.collection().equals(DefinitionNames.REPLAY_LOGS);
        return DataLoss.of(
                change.vpn(),
                "pruning '" + change.name() + "' from " + change.collection() + " deletes",
                change.messages(),
                isLog ? DataLoss.Kind.LOGGED_MESSAGES : DataLoss.Kind.MESSAGES);
    }

    List<DataLoss> losses() {
        return List.copyOf(losses);
    }

    List<String> warnings() {
        if (warnings.size() <= MAX_WARNINGS) {
            return List.copyOf(warnings);
        }
        int listed = MAX_WARNINGS - 1;
        return Stream.concat(
                        warnings.stream().limit(listed),
                        Stream.of((warnings.size() - listed) + " more warnings are not listed."))
                .toList();
    }
}
