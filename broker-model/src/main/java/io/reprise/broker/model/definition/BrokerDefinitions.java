package io.reprise.broker.model.definition;

import java.util.List;

/** Exports and imports a broker's definitions; see docs/definitions.md. Thread-safe; calls wait for each VPN's commit thread. */
public interface BrokerDefinitions {
    /**
     * Returns the configuration of the given VPNs. Each VPN is read as one consistent snapshot.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, or if this server does not serve one of
     *     the VPNs
     */
    Definitions export(List<String> vpnNames);

    /**
     * Imports a document. The import is first planned for all VPNs, and changes nothing if the plan has a problem. The
     * VPNs are then changed one after another, each in its own transaction. After a failure the earlier VPNs stay
     * changed, and repeating the import completes it.
     *
     * @return the plan with all problems, including those of the document and {@code VERSION_CONFLICT} if the
     *     configuration is not the expected one. A plan with problems is not applied
     * @throws io.reprise.broker.model.error.BrokerException if this server does not serve a VPN or a change could not
     *     be written, or {@code VERSION_CONFLICT} if a VPN changed after planning or the losses exceed their limit. The message lists any VPNs that were
     *     already changed
     */
    ImportPlan importDocument(DefinitionsDocument document, ImportOptions options);

    /** Counts what deleting a VPN would destroy, apart from its endpoints and replay log, which must be deleted first. */
    List<DataLoss> lossesOfDeletion(String vpnName);
}
