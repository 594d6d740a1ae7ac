package io.reprise.broker.engine.change;

import io.reprise.broker.engine.change.ImportPlanBuilder.ChangeTarget;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.DefinitionProblem;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnSettings;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans the import of one VPN's definitions on a {@link ConfigurationDraft}, using the same steps as changes to single
 * objects. The draft's {@link ConfigurationDraft#plan} then writes it in one database transaction. Planning runs on the
 * committer thread, against the configuration at that time. An instance is used once.
 */
public final class VpnImport {
    /** Writing this many rows blocks the VPN for a few seconds, and their log entry stays under 1 MB [LOG.md L4]. */
    public static final int MAX_ROWS = 30_000;

    private final ConfigurationDraft draft;
    private final VpnDefinition definition;
    private final ImportOptions options;
    private final ImportPlanBuilder planBuilder;

    private VpnImport(ConfigurationDraft draft, VpnDefinition definition, ImportOptions options) {
        this.draft = draft;
        this.definition = definition;
        this.options = options;
        this.planBuilder = new ImportPlanBuilder(definition.name(), options);
    }

    /** Plans the import, and applies its steps to the draft. Discard the draft if the plan has problems. */
    public static VpnImportPlan plan(ConfigurationDraft draft, VpnDefinition definition, ImportOptions options) {
        return new VpnImport(draft, definition, options).plan();
    }

    /** Returns the problems that can be found without VPN state. It runs before planning, on the caller's thread. */
    public static List<DefinitionProblem> validate(VpnDefinition definition) {
        List<DefinitionProblem> problems = new ArrayList<>();
        String vpn = "VPN '" + definition.name() + "', ";
        definition
                .endpoints()
                .forEach(each -> collectProblem(
                        problems,
                        vpn + EndpointConfig.label(each.kind(), each.name()),
                        () -> EndpointSteps.requireValid(each.kind(), each.name(), each.settings())));
        definition
                .replayLogs()
                .forEach(each -> collectProblem(
                        problems,
                        vpn + ReplayLogConfig.label(each.name()),
                        () -> ReplayLogSteps.requireValid(each.name(), each.settings())));
        return problems;
    }

    private static void collectProblem(List<DefinitionProblem> problems, String location, Runnable check) {
        try {
            check.run();
        } catch (BrokerException refusal) {
            problems.add(new DefinitionProblem(refusal.code(), location + ": " + refusal.getMessage()));
        }
    }

    private VpnImportPlan plan() {
        checkExpectedDefinitions();
        importVpnSettings();
        new ReplayLogImport(draft, definition, options, planBuilder).run();
        new EndpointImport(draft, definition, options, planBuilder).run();
        new ObjectImport(draft, definition, options, planBuilder).run();
        draft.problems().forEach(planBuilder::addRejection);
        if (draft.estimatedRows() > MAX_ROWS) {
            planBuilder.addProblem(
                    ErrorCode.NOT_ALLOWED,
                    "the import writes " + draft.estimatedRows() + " rows; allowed: at most " + MAX_ROWS
                            + " at once, import it in parts");
        }
        return planBuilder.build();
    }

    private void checkExpectedDefinitions() {
        List<VpnDefinition> expected = options.expected().map(Definitions::vpns).orElse(List.of());
        expected.stream()
                .filter(vpn -> vpn.name().equals(definition.name()))
                .filter(vpn -> !vpn.equals(VpnExport.of(definition.name(), draft.directory())))
                .forEach(vpn -> planBuilder.addProblem(
                        ErrorCode.VERSION_CONFLICT, "its definitions were changed since they were read"));
    }

    private void importVpnSettings() {
        VpnSettings before = draft.vpnConfig().settings();
        VpnSettings after = definition.settings().replacing(before);
        // Closed settings may be an administrator's choice, even if they equal the defaults.
        boolean initial = before.equals(VpnSettings.OPEN) || (before.equals(VpnSettings.DEFAULTS) && after.closed());
        planBuilder.reconcile(
                new ChangeTarget(DefinitionNames.VPNS, "", definition.name(), "VPN '" + definition.name() + "'"),
                initial,
                ImportPlanBuilder.differences(before.values(), after.values()),
                () -> new VpnSteps(draft).change(after, -1));
    }
}
