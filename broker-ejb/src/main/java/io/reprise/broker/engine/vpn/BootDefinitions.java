package io.reprise.broker.engine.vpn;

import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.DefinitionExpressions;
import io.reprise.broker.model.definition.DefinitionProblem;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.DefinitionsDocument;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.vpn.HealthCheck;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the definitions file at start-up, once the VPNs that it names are ready ({@link BootReadiness}), and creates
 * missing VPNs. All ready VPNs are planned together. If any has a problem, nothing is applied until the next start.
 *
 * <p>Runs as a periodic background task until it is done, on one thread at a time.
 */
final class BootDefinitions implements Runnable {
    private static final System.Logger LOG = SafeLogger.of(BootDefinitions.class);
    static final String HEALTH_CHECK_NAME = "definitions";

    private final Path file;
    private final OnConflict onConflict;
    private final BrokerDefinitions definitions;
    private final Function<String, BootReadiness.State> readiness;
    private final Consumer<HealthCheck> health;
    private final Set<String> applied = new HashSet<>();
    private @Nullable DefinitionsDocument document;

    private volatile boolean pending = true;
    private volatile boolean inFirstImport;
    private boolean attempted;
    private boolean done;
    private String lastLoggedFailure = "";

    /** Reports "not applied yet" to {@code health} at once, and each later status as it changes. */
    BootDefinitions(
            Path file,
            OnConflict onConflict,
            BrokerDefinitions definitions,
            Function<String, BootReadiness.State> readiness,
            Consumer<HealthCheck> health) {
        this.file = file;
        this.onConflict = onConflict;
        this.definitions = definitions;
        this.readiness = readiness;
        this.health = health;
        reportHealth(false, "not applied yet");
    }

    private void reportHealth(boolean healthy, String detail) {
        health.accept(new HealthCheck(HEALTH_CHECK_NAME, healthy, file + ": " + detail));
    }

    /** Returns whether the file has been neither applied nor rejected. May be called from any thread. */
    boolean isPending() {
        return pending;
    }

    /** May be called from any thread. */
    boolean isInFirstImport() {
        return inFirstImport;
    }

    @Override
    public void run() {
        if (done) {
            return;
        }
        try {
            DefinitionsDocument parsed = document == null ? read() : document;
            document = parsed;
            apply(parsed);
        } catch (BrokerException refusal) {
            if (refusal.code().retryable()
                    || refusal.code() == ErrorCode.VERSION_CONFLICT
                    || refusal.code() == ErrorCode.ALREADY_EXISTS) {
                // The broker is starting or has no database, or an application or another node has changed a VPN.
                reportHealth(false, String.valueOf(refusal.getMessage()));
                return;
            }
            // An unreadable file is a permanent failure. Other failures are retried at the next run.
            done = document == null;
            onFailure(String.valueOf(refusal.getMessage()));
        } finally {
            inFirstImport = false;
        }
    }

    private DefinitionsDocument read() {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(Definitions.MAX_BYTES + 1);
            if (bytes.length > Definitions.MAX_BYTES) {
                throw BrokerException.refused(
                        ErrorCode.PARSE_ERROR, file.toString(), "more bytes", "at most " + Definitions.MAX_BYTES);
            }
            return DefinitionsReader.read(DefinitionExpressions.resolve(bytes, file.toString()), file.toString());
        } catch (IOException unreadable) {
            throw new BrokerException(ErrorCode.PARSE_ERROR, "it can't be read: " + unreadable, unreadable);
        }
    }

    private void apply(DefinitionsDocument parsed) {
        List<VpnDefinition> remaining = parsed.readable().vpns().stream()
                .filter(vpn -> !applied.contains(vpn.name()))
                .toList();
        List<VpnDefinition> ready = new ArrayList<>();
        for (VpnDefinition vpn : remaining) {
            BootReadiness.State state = readiness.apply(vpn.name());
            if (state == BootReadiness.State.READY) {
                ready.add(vpn);
            } else if (state == BootReadiness.State.STARTING) {
                reportHealth(false, "waiting for VPN '" + vpn.name() + "'");
                return;
            }
        }
        if (!ready.isEmpty() || !parsed.problems().isEmpty()) {
            apply(ready, parsed);
        } else {
            onSuccess(remaining.isEmpty());
        }
    }

    private void apply(List<VpnDefinition> ready, DefinitionsDocument parsed) {
        inFirstImport = !attempted;
        attempted = true;
        ImportPlan plan = definitions.importDocument(
                new DefinitionsDocument(new Definitions(ready), parsed.problems(), parsed.named()),
                ImportOptions.of(onConflict));
        for (DefinitionProblem problem : plan.problems()) {
            if (problem.code() == ErrorCode.VERSION_CONFLICT) {
                // An application or another node has changed the VPN. The next run plans again.
                reportHealth(false, problem.text());
                return;
            }
        }
        if (!plan.problems().isEmpty()) {
            done = true;
            onFailure("no definitions were applied: "
                    + plan.problems().stream().map(DefinitionProblem::text).collect(Collectors.joining(" | ")));
            return;
        }
        ready.forEach(vpn -> applied.add(vpn.name()));
        LOG.log(System.Logger.Level.INFO, "definitions of {0} are applied: {1}", file, summary(plan));
        Stream.concat(plan.losses().stream().map(DataLoss::description), plan.warnings().stream())
                .forEach(text -> LOG.log(System.Logger.Level.WARNING, "definitions of {0}: {1}", file, text));
    }

    private static String summary(ImportPlan plan) {
        return plan.changes().stream()
                .map(PlannedChange::action)
                .collect(Collectors.groupingBy(PlannedAction::word, TreeMap::new, Collectors.counting()))
                .toString();
    }

    private void onSuccess(boolean allApplied) {
        done = allApplied;
        pending = false;
        lastLoggedFailure = "";
        reportHealth(true, allApplied ? "applied" : "applied to the VPNs that are served here");
    }

    /** Reports a failure to the health check, and logs each cause once. */
    private void onFailure(String reason) {
        if (done) {
            pending = false;
        }
        reportHealth(false, reason);
        if (!reason.equals(lastLoggedFailure)) {
            lastLoggedFailure = reason;
            LOG.log(System.Logger.Level.ERROR, "definitions of {0} are not applied: {1}", file, reason);
        }
    }
}
