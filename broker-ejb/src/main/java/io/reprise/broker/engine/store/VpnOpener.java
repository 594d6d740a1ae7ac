package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.VpnOwner;
import io.reprise.broker.model.vpn.Broker;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;

/**
 * Opens the store of a VPN: checks that the VPN exists, acquires the owner's lock or heartbeat, and takes over. Runs on
 * the thread that opens the VPN.
 */
final class VpnOpener {
    private static final System.Logger LOG = SafeLogger.of(VpnOpener.class);

    /** A former owner may commit between the read of the last commit number and the takeover's own insert. */
    private static final int MAX_TAKEOVER_ATTEMPTS = 20;

    private final DataSource dataSource;
    private final SessionFactory factory;
    private final DatabaseOptions options;
    private final String schema;
    private final boolean galera;
    private final SessionRunner sessions;
    private final VpnRows rows;
    private final SqlLevelTable levels;

    VpnOpener(
            ConfiguredDataSource dataSource,
            SessionFactory factory,
            DatabaseOptions options,
            String schema,
            boolean galera,
            SqlLevelTable levels) {
        this.levels = levels;
        this.galera = galera;
        this.dataSource = dataSource;
        this.factory = factory;
        this.options = options;
        this.schema = schema;
        this.sessions = new SessionRunner(factory, dataSource);
        this.rows = new VpnRows(sessions);
    }

    VpnStore open(String vpn, String node) {
        OwnerLock lock = null;
        CommitterConnection committerConnection = new CommitterConnection(dataSource, factory, vpn);
        try {
            rows.require(vpn);
            lock = OwnerLock.tryAcquire(dataSource, schema, vpn, options);
            if (lock == null) {
                throw liveOwnerError(vpn);
            }
            OwnerWrites writes = new OwnerWrites(
                    sessions, vpn, takeOver(vpn, node, session -> {}), new StoreStatus(options.ownerSilence(), galera));
            return createStore(writes, committerConnection, new OwnershipCheck(sessions, lock, writes));
        } catch (Exception failure) {
            committerConnection.close();
            if (lock != null) {
                lock.close();
            }
            throw DatabaseFailures.translate(failure);
        }
    }

    /** @param claim runs in the takeover's transaction, before the takeover number (epoch) is raised */
    VpnStore openWithHeartbeat(OwnerRow observed, String node, Consumer<StatelessSession> claim) {
        String vpn = observed.vpn();
        CommitterConnection committerConnection = new CommitterConnection(dataSource, factory, vpn);
        HeartbeatConnection connection = new HeartbeatConnection(
                dataSource, galera ? null : OwnerLock.name(schema, vpn), options.ownerSilence());
        try {
            if (!connection.tryLock() && !observed.usesHeartbeat()) {
                throw observed.refusal();
            }
            StoreStatus status = new StoreStatus(options.ownerSilence().dividedBy(2), galera);
            OwnerWrites writes = new OwnerWrites(sessions, vpn, takeOver(vpn, node, claim), status);
            return createStore(writes, committerConnection, new Heartbeat(connection, writes));
        } catch (SQLException | RuntimeException failure) {
            committerConnection.close();
            connection.close(unused -> {});
            throw DatabaseFailures.translate(failure);
        }
    }

    /** Implements {@link VpnCatalog#rehearseTakeover}. The name is not a valid one, so no row of a real VPN is locked. */
    VpnStore rehearse() {
        String vpn = "*warm-up-" + Long.toHexString(Origins.random());
        EntryIdentity opening = WarmUpStore.runAndRollBack(sessions, session -> {
            session.doWork(levels::refresh);
            LogEntry entry = new Takeover(session, vpn, "").runWithoutExistenceCheck();
            keepCheckpointAhead(session, entry);
            return EntryIdentity.of(entry);
        });
        rows.require(Broker.DEFAULT_VPN);
        OwnerWrites writes = new OwnerWrites(sessions, vpn, opening, StoreStatus.UNMONITORED);
        return new WarmUpStore(
                writes, openingCommitNos(vpn), sessions, new CommitterConnection(dataSource, factory, vpn), levels);
    }

    private VpnStore createStore(OwnerWrites writes, CommitterConnection committerConnection, Liveness liveness)
            throws SQLException {
        committerConnection.open();
        VpnStore store = new JpaVpnStore(
                writes, openingCommitNos(writes.vpn()), sessions, committerConnection, liveness, levels);
        // The commit thread's connection is newer than the takeover, and may lead to another server.
        if (!store.verifyOwnership()) {
            throw new BrokerException(
                    ErrorCode.STEPPED_DOWN,
                    "Ownership of VPN '" + writes.vpn() + "' was lost while it was being opened");
        }
        return store;
    }

    private BrokerException liveOwnerError(String vpn) {
        VpnOwner owner = sessions.call(session -> session.get(VpnOwner.class, vpn));
        String ownerText = owner == null
                ? "an unnamed node"
                : "'" + owner.node() + "' since " + Instant.ofEpochMilli(owner.since());
        return new BrokerException(
                ErrorCode.LIVE_OWNER_EXISTS,
                "VPN '" + vpn + "' in schema '" + schema + "' is owned by " + ownerText + ", which is alive");
    }

    private EntryIdentity takeOver(String vpn, String node, Consumer<StatelessSession> claim) {
        for (int attempt = 1; ; attempt++) {
            try {
                return sessions.inTransaction(session -> takeOver(session, vpn, node, claim));
            } catch (RuntimeException failure) {
                if (attempt == MAX_TAKEOVER_ATTEMPTS || SqlFailure.of(failure) == SqlFailure.REFUSED) {
                    throw failure;
                }
            }
        }
    }

    private EntryIdentity takeOver(
            StatelessSession session, String vpn, String node, Consumer<StatelessSession> claim) {

        claim.accept(session);
        LogEntry opening = new Takeover(session, vpn, node).run();
        // Read once the former owner is fenced: it may have raised the level, even beyond what this broker supports.
        session.doWork(levels::refresh);
        keepCheckpointAhead(session, opening);
        if (Origins.renewIfRestored(session, vpn, opening.commitNo())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "VPN ''{0}'' was restored from a backup. It gets a new origin at entry {1} and rejects "
                            + "message ids of the old origin",
                    vpn,
                    opening.commitNo());
        }
        return EntryIdentity.of(opening);
    }

    /**
     * Recovery rejects a checkpoint that is ahead of the log. Repeated takeovers each append a commit, and must not
     * hide that damage by catching up with it.
     */
    private static void keepCheckpointAhead(StatelessSession session, LogEntry opening) {
        session.createMutationQuery(
                        "update Checkpoint c set c.asOf = c.asOf + 1 where c.vpn = :vpn and c.asOf = :opening")
                .setParameter("vpn", opening.vpn())
                .setParameter("opening", opening.commitNo())
                .executeUpdate();
    }

    private Set<Long> openingCommitNos(String vpn) {
        return sessions.call(session -> session.createSelectionQuery(
                        "select t.commitNo from VpnTakeover t where t.vpn = :vpn", Long.class)
                .setParameter("vpn", vpn)
                .getResultStream()
                .collect(Collectors.toUnmodifiableSet()));
    }
}
