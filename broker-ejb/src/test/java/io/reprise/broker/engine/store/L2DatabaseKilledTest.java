package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.store.AppendResult.Kind;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kills and restarts the database while log entries (one row per commit) are being written [LOG.md L1, L2]. */
@Timeout(120)
@NeedsOwnDatabase
class L2DatabaseKilledTest {
    private static final int ROUNDS = 4;
    private static final int ENTRIES_PER_ROUND = 30;

    @Test
    void waitsForTheDatabaseAndLosesNothing() {
        try (MariaDbServer server = MariaDbServer.startDedicated();
                Database database = Database.connect(
                        server.url(server.newDatabase()),
                        server.user(),
                        server.password(),
                        DatabaseOptions.defaults());
                VpnStore store = database.openVpn("default", "node")) {
            List<Long> written = new ArrayList<>();
            AtomicInteger appended = new AtomicInteger();
            AtomicBoolean stop = new AtomicBoolean();
            long first = store.openingCommitNo() + 1;
            CompletableFuture<Void> appending = CompletableFuture.runAsync(() -> {
                for (int i = 0; !stop.get(); i++) {
                    LogEntry entry = TestEntries.entry("default", store.epoch(), first + i, new byte[20_000]);
                    assertThat(store.append(entry).kind()).isEqualTo(Kind.COMMITTED);
                    written.add(entry.nonce());
                    appended.incrementAndGet();
                }
            });

            for (int round = 1; round <= ROUNDS; round++) {
                awaitMoreEntries(appended, appending);
                server.kill();
                server.start();
            }
            awaitMoreEntries(appended, appending);
            stop.set(true);
            appending.join();

            assertThat(store.readHeads(first, Long.MAX_VALUE))
                    .extracting(LogEntry::nonce)
                    .isEqualTo(written);
            assertThat(store.verifyOwnership()).isTrue();
        }
    }

    /**
     * Waits for a round of further entries. Counting starts now, because entries from before the restart do not show
     * that appends have resumed.
     */
    private static void awaitMoreEntries(AtomicInteger appended, CompletableFuture<Void> appending) {
        int targetCount = appended.get() + ENTRIES_PER_ROUND;
        Awaitility.await().forever().until(() -> appended.get() >= targetCount || appending.isDone());
    }
}
