package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.engine.store.XaServerTable;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.spi.management.ServerCommits;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The stored list of the servers with recent XA work. This node keeps its own entries, and an administrator removes those of a lost node. Thread-safe. */
public final class XaServers implements ServerCommits.Registry {
    private final TransactionManagers managers;
    private volatile Optional<Storage> storage = Optional.empty();
    private volatile Optional<CommitAnnouncements> announcements = Optional.empty();

    private record Storage(VpnCatalog catalog, String node, InstantSource clock) {}

    XaServers(TransactionManagers managers) {
        this.managers = managers;
    }

    @Override
    public synchronized void register(ServerCommits.Local server) {
        managers.register(server);
        startAnnouncements();
    }

    /** May come before or after {@link #register}. */
    public synchronized void connected(VpnCatalog catalog, String node, InstantSource clock) {
        storage = Optional.of(new Storage(catalog, node, clock));
        startAnnouncements();
    }

    private void startAnnouncements() {
        announcements = managers.local()
                .flatMap(server -> storage.map(
                        at -> new CommitAnnouncements(server, at.catalog().xaServers(), at.node(), at.clock())));
    }

    List<XaServerTable.Row> announced() {
        return storage.map(at -> at.catalog().xaServers().all()).orElse(List.of());
    }

    @Override
    public void announce(String vpnName) {
        announcements.ifPresent(own -> own.announce(vpnName));
    }

    /** Withdraws the announcements for the VPNs that have been idle since the last call. */
    public void runOnce() {
        announcements.ifPresent(CommitAnnouncements::runOnce);
    }

    /** Returns what a stopping server must run after its last transaction. */
    public Optional<Runnable> lastTask() {
        return announcements.map(own -> own::runLast);
    }

    @Override
    public void forget(String node) {
        Storage at = storage.orElseThrow(() ->
                new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "This node has not reached the database yet"));
        List<String> running = managers.all(at.node()).stream()
                .map(TransactionManagers.Member::transactionNodeId)
                .toList();
        Map<String, List<XaServerTable.Row>> absent = announced().stream()
                .filter(row -> !running.contains(row.transactionNodeId()))
                .collect(Collectors.groupingBy(XaServerTable.Row::node, TreeMap::new, Collectors.toList()));
        List<XaServerTable.Row> rows = absent.get(node);
        if (rows == null) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "Cannot forget node '" + ErrorText.truncate(node)
                            + "': it is running, or nothing waits for it. Absent nodes that are awaited: "
                            + (absent.isEmpty() ? "none" : String.join(", ", absent.keySet())));
        }
        rows.forEach(at.catalog().xaServers()::delete);
    }
}
