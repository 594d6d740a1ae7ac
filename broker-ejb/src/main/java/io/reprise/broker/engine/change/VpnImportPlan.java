package io.reprise.broker.engine.change;

import io.reprise.broker.model.definition.DefinitionProblem;
import io.reprise.broker.model.definition.PlannedChange;
import java.util.List;

/**
 * The planned import of one VPN, with one change per object. It can be applied only without problems.
 *
 * @param keepsSubscriptions whether it takes over subscriptions that beans have added, which changes no definition
 */
public record VpnImportPlan(
        List<PlannedChange> changes, List<DefinitionProblem> problems, boolean keepsSubscriptions) {}
