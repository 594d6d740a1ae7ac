package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.store.XaServerTable;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.management.ServerCommits;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps this server's rows in the {@link XaServerTable}. Only a server's own transaction log shows its unfinished commits, so after a crash
 * these rows tell the other servers that they must wait for it. Thread-safe.
 *
 * <p>A row is written before a VPN's first two-phase commit. It is deleted when all have finished, and either a whole period has passed
 * without another, or the server stops.
 */
final class CommitAnnouncements {
    private static final System.Logger LOG = SafeLogger.of(CommitAnnouncements.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final ServerCommits.Local server;
    private final XaServerTable table;
    private final String node;
    private final InstantSource clock;
    private final Set<String> usedInPeriod = ConcurrentHashMap.newKeySet();
    private final Set<String> stored = ConcurrentHashMap.newKeySet();
    private boolean mayHaveRows = true;
    private Instant retryAt = Instant.MIN;

    CommitAnnouncements(ServerCommits.Local server, XaServerTable table, String node, InstantSource clock) {
        this.server = server;
        this.table = table;
        this.node = node;
        this.clock = clock;
    }

    void announce(String vpnName) {
        usedInPeriod.add(vpnName);
        if (!stored.contains(vpnName)) {
            store(vpnName);
        }
    }

    /** A failure does not fail the transaction, whose prepare can outlast a short outage of the database. */
    private synchronized void store(String vpnName) {
        if (stored.contains(vpnName) || clock.instant().isBefore(retryAt)) {
            return;
        }
        mayHaveRows = true;
        try {
            table.put(rowOf(vpnName));
            stored.add(vpnName);
            retryAt = Instant.MIN;
        } catch (BrokerException e) {
            LOG.log(
                    retryAt.equals(Instant.MIN) ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                    "Cannot record that this server runs XA transactions. If it crashes before a retry succeeds, backups will not wait for it: "
                            + e.getMessage());
            retryAt = clock.instant().plus(RETRY_DELAY);
        }
    }

    /** Ends a period. Also restores the rows of a server that was forgotten while it was only cut off. */
    synchronized void runOnce() {
        Set<String> needed = new HashSet<>(usedInPeriod);
        usedInPeriod.removeAll(needed);
        // In this order, a transaction that begins now is either listed, or waits to store its row again.
        stored.retainAll(needed);
        needed.addAll(server.committingVpns());
        if (mayHaveRows || !needed.isEmpty()) {
            mayHaveRows = true;
            keepOnly(needed);
            stored.addAll(needed);
            mayHaveRows = !needed.isEmpty();
        }
    }

    synchronized void runLast() {
        usedInPeriod.clear();
        runOnce();
    }

    private void keepOnly(Set<String> vpnNames) {
        Set<String> missing = new HashSet<>(vpnNames);
        for (XaServerTable.Row row : table.all()) {
            if (row.transactionNodeId().equals(server.transactionNodeId()) && !missing.remove(row.vpnName())) {
                table.delete(row);
            }
        }
        missing.forEach(vpnName -> table.put(rowOf(vpnName)));
    }

    private XaServerTable.Row rowOf(String vpnName) {
        return new XaServerTable.Row(server.transactionNodeId(), vpnName, node);
    }
}
