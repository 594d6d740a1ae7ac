package io.reprise.broker.engine.change;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.forwarding.Forwarded;
import java.util.List;

/** The steps of an export or import that run on the server that owns the VPN. They wait for the VPN's commit thread. */
public interface VpnDefinitions {
    @Forwarded(QUERY)
    VpnDefinition export();

    /** Plans an import without changing anything. */
    @Forwarded(QUERY)
    VpnImportPlan plan(VpnDefinition definition, ImportOptions options);

    /** Counts the stored data that changing the VPN's settings, and those of its existing objects, to these would destroy. */
    @Forwarded(QUERY)
    List<DataLoss> losses(VpnDefinition definition, List<PlannedChange> changes);

    /** Names the covered restore points that these deletions break. */
    @Forwarded(QUERY)
    List<String> brokenPoints(List<PlannedChange> deletions);

    @Forwarded(QUERY)
    List<DataLoss> lossesOfDeletion();

    /**
     * Applies an import in one transaction.
     *
     * @param isNew whether the plan was made before the VPN was created
     * @throws io.reprise.broker.model.error.BrokerException {@code VERSION_CONFLICT} if the plan is out of date
     */
    @Forwarded(CHANGE)
    void apply(VpnDefinition definition, ImportOptions options, VpnImportPlan plan, boolean isNew);

    /** Provides the steps for each VPN. */
    interface Source {
        VpnDefinitions of(String vpnName);
    }
}
