package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.maintenance.FaultTolerantTask;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.owner.OwnerElection;
import io.reprise.broker.engine.store.OwnerTable;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.engine.vpn.EngineThreads.RepeatingTask;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Acquires VPNs by heartbeat in a cluster and on Galera, and otherwise by the database's named lock [LOG.md L10]. Thread-safe. */
final class VpnOwnership {
    private final OwnerDirectory directory = new OwnerDirectory();
    private final Supplier<VpnCatalog> database;
    private final OwnedVpn.EngineContext context;
    private @Nullable OwnerElection election;
    private volatile @Nullable FaultTolerantTask watch;
    private RepeatingTask reads = () -> {};
    private boolean closed;

    VpnOwnership(Supplier<VpnCatalog> database, OwnedVpn.EngineContext context) {
        this.database = database;
        this.context = context;
    }

    OwnerDirectory directory() {
        return directory;
    }

    boolean isClustered() {
        return directory.membership().isPresent();
    }

    private synchronized Optional<OwnerElection> election() {
        OwnerTable table = database.get().owners();
        if (election == null && (isClustered() || table.requiresHeartbeat())) {
            election = new OwnerElection(table, directory, context.settings().node(), context.clock());
        }
        return Optional.ofNullable(election);
    }

    VpnStore takeOver(String vpn) {
        return election()
                .map(elector -> elector.takeOver(vpn))
                .orElseGet(() -> database.get().openVpn(vpn, context.settings().node()));
    }

    /** Waits to learn whether the owner is alive, which a single read of its heartbeat cannot show. */
    void awaitOwnerStatus(String vpn) {
        election().ifPresent(elector -> elector.awaitOwnerStatus(vpn));
    }

    /** Starts reading the heartbeats, if they are used, on a thread of their own. */
    synchronized void watch(Consumer<OwnerElection> read) {
        election().filter(elector -> !closed).ifPresent(elector -> {
            FaultTolerantTask task = new FaultTolerantTask(
                    "reading the owners of the VPNs", () -> read.accept(elector), this::databaseFault);
            watch = task;
            reads = context.threads().ownership().start(elector.readInterval().toMillis(), task);
        });
    }

    /** Returns why the heartbeats could not be read; empty if they could. */
    String databaseFault() {
        FaultTolerantTask task = watch;
        return task == null ? "" : task.lastFailure();
    }

    synchronized void close() {
        closed = true;
        reads.close();
    }
}
