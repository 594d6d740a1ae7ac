package io.reprise.broker.model.definition;

import java.util.List;

/**
 * The changes that an import made, or would make.
 *
 * @param applied whether the changes have been stored durably
 * @param changes one per object, grouped by VPN
 * @param problems the reasons why the import cannot be applied; empty if it can
 * @param losses the stored data that the changes destroy
 * @param lossLimit for {@link ImportOptions#lossLimit}, which then accepts these losses and no larger ones. It accepts any size of a loss that
 *     has outgrown the limit of this plan's own options, so that a running sender cannot keep the import from being applied
 * @param lossesGrown whether a loss exceeds the limit of this plan's options
 * @param warnings why the result may not be what was meant; at most 100
 */
public record ImportPlan(
        boolean applied,
        List<PlannedChange> changes,
        List<DefinitionProblem> problems,
        List<DataLoss> losses,
        String lossLimit,
        boolean lossesGrown,
        List<String> warnings) {}
