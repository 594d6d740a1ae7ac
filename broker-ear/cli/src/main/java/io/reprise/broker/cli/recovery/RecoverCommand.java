package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.SuggestedCommand;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        description =
                "Recover an application's database: stop delivery, wait for the restore, and redo what was consumed since a restore point.")
public final class RecoverCommand implements Callable<Integer> {

    @Parameters(paramLabel = "POINT", description = "The restore point of the backup. Its endpoints are the default.")
    String point = "";

    @Mixin
    EndpointOptions named = new EndpointOptions();

    @Option(
            names = "--exec",
            paramLabel = "COMMAND",
            description = "The shell command that restores the database. Default: ask when that is done.")
    @Nullable
    ShellCommand restore;

    @Option(
            names = "--drop-sends",
            negatable = true,
            description =
                    "Drop what consumers send in a redone transaction, because it was sent the first time. This is the default.")
    @Nullable
    Boolean dropSends;

    @Option(
            names = "--parallel",
            description =
                    "Redo the work with all sessions at once. Only for messages that do not depend on each other.")
    boolean parallel;

    @Option(
            names = "--batch",
            paramLabel = "N",
            converter = Count.class,
            description =
                    "Keep the order, and let beans redo up to N messages (at most 1000) in one transaction. Rehearse it first.")
    int batchSize;

    @Option(names = "--dry-run", description = "Only show what would be redone.")
    boolean dryRun;

    @Option(names = "--pause", description = "Only stop delivery. Restore the database, and then use --restored.")
    boolean pauseOnly;

    @Option(names = "--restored", description = "Continue after a restore during which delivery was stopped.")
    boolean restored;

    @Option(names = "--accept-gap", description = "Continue even if some consumed messages cannot be replayed.")
    boolean acceptGap;

    @Option(
            names = "--rate",
            paramLabel = "N",
            converter = Count.class,
            description = "Replay at most N messages per second to each endpoint.")
    int rate;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Pause.Limit.class,
            description = "How long to wait for open transactions, and for the application to stop. Default: 1m.")
    Duration timeout = Pause.DEFAULT_LIMIT;

    @Option(names = "--no-wait", description = "Return as soon as the recovery continues by itself.")
    boolean noWait;

    private final Session session;

    public RecoverCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws InterruptedException {
        checkOptions();
        if (restore != null) {
            restore.warnOfHiddenFailures(session.terminal()::note);
        }
        List<Endpoint> endpoints = endpoints();
        Recovery recovery = recoveryOf(endpoints);
        RecoveryPlan plan = recovery.plan();
        if (dryRun) {
            plan.print(session);
            return 0;
        }
        requireNoGap(plan);
        if (restored) {
            recovery.continueStopped();
        } else {
            session.preview(plan::describe);
            session.confirm("Delivery from " + Endpoint.names(endpoints) + " stops until the database is restored.");
            recovery.stop();
        }
        plan = restoreAndRedo(recovery, !restored && session.asks() ? plan : null);
        if (!pauseOnly) {
            recovery.report(plan, !noWait);
            RemainingWork remaining = new RemainingWork(session, endpoints);
            if (!noWait) {
                remaining.noteWaitingMessages();
            }
            remaining.noteDeadLetters();
        }
        return 0;
    }

    private Recovery recoveryOf(List<Endpoint> endpoints) {
        Map<String, Object> options =
                new HashMap<>(Map.of("parallel", parallel, "acceptGap", acceptGap, "ratePerSecond", rate));
        if (dropSends != null) {
            options.put("dropSends", dropSends);
        }
        if (batchSize > 0) {
            options.put(Recovery.BATCH_SIZE, batchSize);
        }
        Map<String, Object> replay = Map.of("restorePoint", point, "acceptGap", acceptGap, "ratePerSecond", rate);
        return new Recovery(new RecoveredEndpoints(session, endpoints, replay), point, options, named);
    }

    private void checkOptions() {
        if (parallel && batchSize > 1) {
            throw ExitCode.USAGE.failure("Give only one of --batch and --parallel.");
        }
        long ways = Stream.of(restore != null, pauseOnly, restored)
                .filter(given -> given)
                .count();
        if (ways > 1) {
            throw ExitCode.USAGE.failure("Give only one of --exec, --pause and --restored.");
        }
        if (ways == 0 && !dryRun && !session.terminal().isInteractive()) {
            throw ExitCode.USAGE.failure(
                    "Without a terminal, give the restore command in --exec, or use --pause and then --restored.");
        }
        if (pauseOnly && (noWait || rate > 0)) {
            throw ExitCode.USAGE.failure("Give --rate and --no-wait with --restored, not with --pause.");
        }
    }

    /** It never defaults to all endpoints, because other applications would repeat work that they have not lost. */
    private List<Endpoint> endpoints() {
        JsonObject stored = session.semp().monitor(RestorePointCommands.path(point));
        boolean isForApplications = !RestorePointCommands.applicationsOf(stored).isEmpty();
        if (isForApplications && Boolean.FALSE.equals(dropSends)) {
            throw ExitCode.USAGE.failure("--no-drop-sends needs a point that names no application.");
        }
        boolean takesThoseOfThePoint = named.list().isEmpty() || isForApplications;
        List<Endpoint> endpoints = takesThoseOfThePoint
                ? Stream.concat(Endpoint.listedIn(stored).stream(), named.list().stream())
                        .distinct()
                        .toList()
                : named.list();
        if (endpoints.isEmpty()) {
            throw ExitCode.USAGE.failure("Restore point " + point
                    + " is for the whole VPN. Name the application's endpoints with --queue or --topic-endpoint.");
        }
        List<Endpoint> rest = endpoints.stream()
                .filter(endpoint -> !named.leavesOut(endpoint))
                .toList();
        if (rest.isEmpty()) {
            throw ExitCode.USAGE.failure(EndpointOptions.WITHOUT_QUEUE + " leaves no endpoint to recover.");
        }
        return rest;
    }

    /**
     * A failure leaves delivery stopped, because the database may be half restored.
     *
     * @param shown the plan to which the user has agreed, if any
     */
    private RecoveryPlan restoreAndRedo(Recovery recovery, @Nullable RecoveryPlan shown) throws InterruptedException {
        String next = "Delivery stays stopped. Restore the database, and then run: " + continuation();
        try {
            recovery.awaitDrained(timeout);
        } catch (CommandFailure failure) {
            throw failure.followedBy("Delivery stays stopped. Repeat this command before you restore the database.");
        }
        try {
            RecoveryPlan plan = requireNoGap(recovery.plan());
            if (pauseOnly) {
                session.print(Fields.array(plan.dryRuns()), () -> describe(plan, shown));
                session.terminal().note(next);
            } else {
                describe(plan, shown);
                awaitRestore();
                recovery.redo();
            }
            return plan;
        } catch (CommandFailure failure) {
            throw failure.followedBy(next);
        }
    }

    private void describe(RecoveryPlan plan, @Nullable RecoveryPlan shown) {
        Terminal terminal = session.printsJson() ? session.terminal().aside() : session.terminal();
        if (shown == null) {
            plan.describe(terminal);
        } else {
            plan.describeChangesSince(shown, terminal);
        }
    }

    private String continuation() {
        SuggestedCommand command = session.suggest("recover --restored")
                .with("--no-drop-sends", Boolean.FALSE.equals(dropSends))
                .with("--parallel", parallel)
                .with("--batch", batchSize > 0 ? Integer.toString(batchSize) : null)
                .with("--accept-gap", acceptGap)
                .with("--rate", rate > 0 ? Integer.toString(rate) : null)
                .with("--timeout", timeout.equals(Pause.DEFAULT_LIMIT) ? null : timeout.toString())
                .with("--no-wait", noWait);
        return named.addTo(command).on(point);
    }

    private RecoveryPlan requireNoGap(RecoveryPlan plan) {
        if (!acceptGap && !plan.gaps().isEmpty()) {
            throw ExitCode.FAILED.failure(String.join(" ", plan.gaps()) + " Add --accept-gap to redo the rest.");
        }
        return plan;
    }

    /** {@code --yes} does not answer the question, because a replay before the restore would be lost again. */
    private void awaitRestore() throws InterruptedException {
        if (restore != null) {
            restore.run(session, point, null);
        } else if (!restored
                && session.terminal()
                        .ask("Delivery has stopped. Restore the backup of " + point + " now. Is it restored? [y/N]")
                        .filter(answer -> answer.matches("(?i)y|yes"))
                        .isEmpty()) {
            throw ExitCode.USAGE.failure("Cancelled.");
        }
    }
}
