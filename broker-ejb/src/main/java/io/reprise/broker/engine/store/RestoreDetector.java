package io.reprise.broker.engine.store;

import io.reprise.broker.engine.store.PositionFile.Position;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.Vpn;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.hibernate.StatelessSession;

/**
 * Detects a database that was restored from a copy of its files, which keeps the mark of {@link Origins} [ADR 20]. Each server notes the
 * end of every VPN's log outside the database, whoever owns the VPN. A log that no longer reaches that position gets a new origin.
 * Thread-safe.
 */
public final class RestoreDetector {
    private static final System.Logger LOG = SafeLogger.of(RestoreDetector.class);
    private static final Position START = new Position(0, 0);

    /** One statement, so that all values belong to one moment. The last is the end of the given epoch, if a later one has begun. */
    private static final String QUERY = """
            select o.epoch,
              coalesce((select max(e.commitNo) from LogEntry e where e.vpn = :vpn), 0),
              (select min(t.commitNo) - 1 from VpnTakeover t where t.vpn = :vpn and t.epoch > :epoch)
            from VpnOwner o join Vpn v on v.name = o.vpn where o.vpn = :vpn and v.origin = :origin""";

    private final SessionRunner sessions;
    private final PositionFile file;

    /** By origin: the positions that were on disk, and those that the last run saw. */
    private Map<Long, Position> durable;

    private Map<Long, Position> lastSeen;

    RestoreDetector(SessionRunner sessions, Path path) {
        this.sessions = sessions;
        this.file = new PositionFile(path);
        this.durable = file.read();
        this.lastSeen = durable;
    }

    /** Compares the logs with their noted positions, and notes the current ones. The first run must precede any takeover. */
    public synchronized void runOnce() {
        Map<Long, Position> seen = sessions.call(this::compareAll);
        Map<Long, Position> confirmed = new HashMap<>();
        // InnoDB shows a commit just before it is on disk. A crash may undo the last entry, unless the previous run saw
        // it too.
        seen.forEach((origin, end) -> confirmed.put(
                origin, end.equals(lastSeen.get(origin)) ? end : new Position(end.epoch(), end.commitNo() - 1)));
        lastSeen = seen;
        durable = confirmed;
        file.write(confirmed);
    }

    /** Notes the positions including the last entries. Called once this server has stopped writing. */
    public void runLast() {
        runOnce();
        runOnce();
    }

    private Map<Long, Position> compareAll(StatelessSession session) {
        Map<Long, Position> seen = new HashMap<>();
        for (Vpn vpn : session.createSelectionQuery("from Vpn", Vpn.class).getResultList()) {
            compare(session, vpn.name(), vpn.origin(), seen);
        }
        return seen;
    }

    private void compare(StatelessSession session, String vpn, long origin, Map<Long, Position> seen) {
        Position noted = durable.getOrDefault(origin, START);
        Object[] row = session.createSelectionQuery(QUERY, Object[].class)
                .setParameter("vpn", vpn)
                .setParameter("epoch", noted.epoch())
                .setParameter("origin", origin)
                .getSingleResultOrNull();
        if (row == null) {
            return;
        }
        long reachedCommitNo = number(row[2] == null ? row[1] : row[2]);
        if (reachedCommitNo < noted.commitNo()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The log of VPN '" + vpn + "' had reached entry " + noted.commitNo()
                            + ", and was set back to entry " + reachedCommitNo);
            session.doWork(connection -> Origins.invalidate(connection, vpn, origin));
        }
        seen.put(origin, new Position(number(row[0]), number(row[1])));
    }

    private static long number(Object column) {
        return ((Number) column).longValue();
    }
}
