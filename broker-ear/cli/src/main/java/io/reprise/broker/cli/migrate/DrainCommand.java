package io.reprise.broker.cli.migrate;

import io.reprise.broker.cli.argument.Durations;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Repeats the broker's drain step until nothing more can move. The broker keeps all state, so the command can be stopped at any time. */
@Command(name = "drain", description = "Move the messages that wait in the server's Artemis to Reprise, or back.")
public final class DrainCommand implements Callable<Integer> {
    private static final long RETRY_MILLIS = 500;

    @Parameters(paramLabel = "NAME", description = "A queue or durable subscription. Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--dry-run", description = "List what would move, and change nothing.")
    private boolean dryRun;

    @Option(names = "--hold", description = "Hold each destination's new messages until its older ones are across.")
    private boolean hold;

    @Option(names = "--release", description = "Only end the holds, even where older messages are still in Artemis.")
    private boolean release;

    @Option(names = "--back", description = "Disable the VPN 'default', and move its messages to Artemis.")
    private boolean back;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description = "Give up after this long without progress. Default: keep waiting.")
    private long timeoutSeconds = Long.MAX_VALUE;

    private final Session session;

    public DrainCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (Stream.of(hold, release, back).filter(given -> given).count() > 1) {
            throw ExitCode.USAGE.failure("Give only one of --hold, --release and --back.");
        }
        if (back && !names.isEmpty()) {
            throw ExitCode.USAGE.failure("--back disables the whole VPN, so it takes no names.");
        }
        if (!session.vpn().equals("default")) {
            throw ExitCode.USAGE.failure("Only the VPN 'default' takes Artemis's place. Add --vpn default.");
        }
        DrainReport report = new DrainReport(session, back, step(true));
        if (dryRun) {
            report.printPlan();
            return 0;
        }
        if (back) {
            report.warnOfObstacles();
            session.confirm(
                    "The VPN 'default' will be disabled: applications cannot send or receive until you uninstall Reprise.");
        }
        repeat(report);
        if (release) {
            report.printRelease();
        } else {
            report.printResult();
        }
        return 0;
    }

    private void repeat(DrainReport report) throws InterruptedException {
        long progressNanos = System.nanoTime();
        while (true) {
            CommandFailure outage = null;
            try {
                boolean advanced = report.update(step(false));
                if (report.isFinished()) {
                    return;
                }
                if (advanced) {
                    progressNanos = System.nanoTime();
                    continue;
                }
            } catch (CommandFailure failure) {
                if (failure.exitCode() != ExitCode.UNAVAILABLE && failure.exitCode() != ExitCode.UNKNOWN) {
                    throw failure;
                }
                report.waitForBroker(failure);
                outage = failure;
            }
            if (TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - progressNanos) >= timeoutSeconds) {
                if (outage != null) {
                    throw outage.followedBy("Run the command again to continue.");
                }
                return;
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }

    private List<JsonObject> step(boolean onlyList) {
        String mode = back ? "back" : release ? "release" : hold ? "hold" : "forward";
        JsonObject response = session.http()
                .send("PUT", "/SEMP/v2/action/drainArtemis", Map.of("mode", mode, "names", names, "dryRun", onlyList));
        return Fields.rows(Fields.child(response, "data"), "destinations");
    }
}
