package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.VpnOwner;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;

/** The way from a database to a VPN's store: the row, the liveness lock, the takeover. The opening thread. */
final class VpnOpening {
    private static final System.Logger LOG = SafeLogger.of(VpnOpening.class);

    /** A former owner that still lives may fill the slot between the look at the tail and the opening entry. */
    private static final int TAKEOVER_TRIES = 20;

    private final DataSource dataSource;
    private final SessionFactory factory;
    private final DatabaseOptions options;
    private final String schema;
    private final Sessions sessions;
    private final VpnRows rows;

    VpnOpening(DataSource dataSource, SessionFactory factory, DatabaseOptions options, String schema) {
        this.dataSource = dataSource;
        this.factory = factory;
        this.options = options;
        this.schema = schema;
        this.sessions = new Sessions(factory);
        this.rows = new VpnRows(sessions);
    }

    VpnStore open(String vpn, String node) {
        OwnerLock lock = null;
        PinnedLink link = new PinnedLink(dataSource, factory, vpn);
        try {
            rows.require(vpn);
            lock = OwnerLock.take(dataSource, schema, vpn, options);
            if (lock == null) {
                throw liveOwner(vpn);
            }
            SlotMark opening = takeOver(vpn, node);
            link.open();
            OwnerWrites writes = new OwnerWrites(sessions, vpn, opening, new StoreStatus(options.ownerSilence()));
            VpnStore store = new JpaVpnStore(writes, openings(vpn), sessions, link, lock);
            // The committer's connection is newer than the takeover, and may lead to another server.
            if (!store.verifyOwnership()) {
                throw new BrokerException(
                        ErrorCode.STEPPED_DOWN, "Ownership of VPN '" + vpn + "' was lost while it was being opened");
            }
            return store;
        } catch (Exception failure) {
            link.close();
            if (lock != null) {
                lock.close();
            }
            throw DatabaseFailures.translated(failure);
        }
    }

    private BrokerException liveOwner(String vpn) {
        VpnOwner owner = sessions.call(session -> session.get(VpnOwner.class, vpn));
        String who = owner == null
                ? "an unnamed node"
                : "'" + owner.node() + "' since " + Instant.ofEpochMilli(owner.since());
        return new BrokerException(
                ErrorCode.LIVE_OWNER_EXISTS,
                "VPN '" + vpn + "' in schema '" + schema + "' is owned by " + who + ", which is alive");
    }

    private SlotMark takeOver(String vpn, String node) {
        for (int tries = 1; ; tries++) {
            try {
                return sessions.inTransaction(session -> takeOver(session, vpn, node));
            } catch (RuntimeException failure) {
                if (tries == TAKEOVER_TRIES || SqlFailure.of(failure) == SqlFailure.REFUSED) {
                    throw failure;
                }
            }
        }
    }

    private static SlotMark takeOver(StatelessSession session, String vpn, String node) {
        // A newer broker may have migrated the schema while this one stood by.
        session.doWork(SchemaMigration::requireSupported);
        LogEntry opening = new Takeover(session, vpn, node).run();
        keepCheckpointAhead(session, opening);
        if (Origins.renewIfRestored(session, vpn, opening.commitNo())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "VPN ''{0}'' was restored from a backup. It gets a new origin at entry {1} and rejects "
                            + "message ids of the old origin",
                    vpn,
                    opening.commitNo());
        }
        return SlotMark.of(opening);
    }

    /** Recovery rejects a checkpoint beyond the tail. Opening entries must not extend the log until such a checkpoint fits. */
    private static void keepCheckpointAhead(StatelessSession session, LogEntry opening) {
        session.createNativeMutationQuery(
                        "UPDATE checkpoint SET as_of = as_of + 1 WHERE vpn = :vpn AND as_of = :opening")
                .setParameter("vpn", opening.vpn())
                .setParameter("opening", opening.commitNo())
                .executeUpdate();
    }

    private Set<Long> openings(String vpn) {
        return sessions.call(session -> session.createSelectionQuery(
                        "select t.commitNo from VpnTakeover t where t.vpn = :vpn", Long.class)
                .setParameter("vpn", vpn)
                .getResultStream()
                .collect(Collectors.toUnmodifiableSet()));
    }
}
