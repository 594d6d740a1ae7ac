package io.reprise.broker.engine.store;

import io.reprise.broker.engine.store.AppendResult.Kind;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.testing.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * A VPN owner in a separate process, which a test can pause with signals. It takes over each VPN named on standard input, and
 * appends log entries (one row per commit) until an append fails.
 *
 * <p>It prints {@code OPEN epoch commitNo}, then {@code ACK commitNo nonce} for each confirmed entry, and finally
 * {@code END kind commitNo}.
 */
final class AppendingProcess {
    private static final Duration OWNER_SILENCE = Duration.ofSeconds(1);
    private static final long OWNERSHIP_CHECK_MILLIS = 200;

    private AppendingProcess() {}

    /** Arguments: URL, user, password. */
    public static void main(String[] args) throws IOException {
        try (Database database = Database.connect(
                        args[0], args[1], args[2], DatabaseOptions.defaults().withOwnerSilence(OWNER_SILENCE));
                BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String vpn = input.readLine(); vpn != null; vpn = input.readLine()) {
                runAsOwner(database, vpn);
            }
        }
    }

    private static void runAsOwner(Database database, String vpn) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (VpnStore store = database.openVpn(vpn, "child")) {
            printLine("OPEN", store.epoch(), store.openingCommitNo());
            ScheduledFuture<?> ownershipChecks =
                    timer.scheduleAtFixedRate(store::verifyOwnership, 0, OWNERSHIP_CHECK_MILLIS, TimeUnit.MILLISECONDS);
            appendUntilFenced(store);
            ownershipChecks.cancel(false);
        } finally {
            timer.shutdownNow();
        }
    }

    private static void appendUntilFenced(VpnStore store) {
        Random random = new Random(Seeds.seed());
        AppendResult.Kind kind = Kind.COMMITTED;
        for (long commitNo = store.openingCommitNo() + 1; kind == Kind.COMMITTED; commitNo++) {
            LogEntry entry = entry(store, commitNo, random.nextLong());
            kind = store.append(entry).kind();
            printLine(kind == Kind.COMMITTED ? "ACK" : "END " + kind, commitNo, entry.nonce());
        }
    }

    private static LogEntry entry(VpnStore store, long commitNo, long nonce) {
        LogEntry template = TestEntries.entry(store.vpn(), store.epoch(), commitNo);
        return new LogEntry(
                template.vpn(),
                commitNo,
                template.epoch(),
                nonce,
                0,
                0,
                1,
                1,
                template.bodyBytes(),
                template.head(),
                template.body());
    }

    private static void printLine(String label, long first, long second) {
        System.out.println(label + " " + first + " " + second);
        System.out.flush();
    }
}
