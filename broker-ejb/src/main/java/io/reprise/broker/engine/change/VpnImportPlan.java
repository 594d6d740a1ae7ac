package io.reprise.broker.engine.change;

import io.reprise.broker.model.definition.DefinitionProblem;
import io.reprise.broker.model.definition.PlannedChange;
import java.util.List;

/**
 * The planned import of one VPN.
 *
 * @param changes one per object
 * @param problems the reasons why the import cannot be applied; empty if it can
 */
public record VpnImportPlan(List<PlannedChange> changes, List<DefinitionProblem> problems) {}
