package io.reprise.broker.engine.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hibernate.StatelessSession;

/**
 * Remembers an owner's latest writes, and checks that the database still has them [LOG.md L8, L9]. A replica or a file
 * copy holds a prefix of the commits. It is therefore complete if it has the last log entry (one commit's row) and the
 * last value of {@code vpn_owner.touch}, which counts all other write transactions. Thread-safe.
 */
final class OwnerWrites {
    private static final String QUERY = """
            SELECT o.epoch, o.touch,
              EXISTS (SELECT 1 FROM log_entry WHERE vpn = o.vpn AND commit_no = ? AND nonce = ?),
              EXISTS (SELECT 1 FROM log_entry WHERE vpn = o.vpn AND commit_no = ? AND nonce = ?)
                AND (SELECT MIN(commit_no) FROM vpn_takeover WHERE vpn = o.vpn AND epoch > ?) > ?,
              EXISTS (SELECT 1 FROM vpn WHERE name = o.vpn AND origin_mark IS NULL),
              (SELECT origin_mark FROM vpn WHERE name = o.vpn AND origin_mark <> %s)
            FROM vpn_owner o WHERE o.vpn = ?""".formatted(Origins.MARK);

    /** The checks of {@link #inTransaction}. The argument of LAST_INSERT_ID comes back with the count of rows. */
    private static final String CONFIRM_UPLOAD = """
            UPDATE vpn_owner SET touch = LAST_INSERT_ID(touch + 1)
            WHERE vpn = ? AND epoch = ? AND touch >= ?
              AND (SELECT COUNT(*) FROM log_entry WHERE vpn = ? AND commit_no = ? AND nonce = ?) = 1
              AND (SELECT COUNT(*) FROM body_chunk WHERE vpn = ? AND epoch = ? AND upload = ?) = ?""";

    private static final long HEARTBEAT_WAIT_MILLIS = 500;

    private final SessionRunner sessions;
    private final String vpn;
    private final EntryIdentity opening;
    private final StoreStatus status;
    private final AtomicLong lastTouch = new AtomicLong();
    private volatile EntryIdentity lastEntry;

    /** Replaces the row lock on Galera, where this owner's connections may lead to different members. */
    private final ReentrantLock galeraWrites = new ReentrantLock(true);

    enum Verdict {
        OWNED,
        TAKEN_OVER,
        ROLLED_BACK
    }

    /**
     * @param continued whether a later owner began after the last entry, and so was entitled to delete it
     * @param marked whether a former owner or an administrator has reported that the database lost commits
     * @param formerMark the mark of the VPN's origin if this server has another; otherwise 0
     */
    private record StoredState(
            long epoch, long touch, boolean hasLastEntry, boolean continued, boolean marked, long formerMark) {}

    OwnerWrites(SessionRunner sessions, String vpn, EntryIdentity opening, StoreStatus status) {
        this.sessions = sessions;
        this.vpn = vpn;
        this.opening = opening;
        this.status = status;
        this.lastEntry = opening;
    }

    String vpn() {
        return vpn;
    }

    EntryIdentity opening() {
        return opening;
    }

    StoreStatus status() {
        return status;
    }

    EntryIdentity lastEntry() {
        return lastEntry;
    }

    void appended(EntryIdentity entry) {
        lastEntry = entry;
    }

    /**
     * Runs a write transaction other than an append.
     *
     * @throws FencedException if another server has taken the VPN over, or an earlier write is missing; nothing was written
     */
    void inTransaction(Consumer<StatelessSession> work) {
        if (!status.isGalera()) {
            inTransaction(this::lastEntry, work);
            return;
        }
        galeraWrites.lock();
        try {
            // Read before the transaction: a Galera member is only known to have the entries committed before it began.
            EntryIdentity expected = lastEntry;
            Conflicts.retry(() -> {
                inTransaction(() -> expected, work);
                return true;
            });
        } finally {
            galeraWrites.unlock();
        }
    }

    /**
     * Counts an upload of this epoch as a write, with one autocommit statement instead of a transaction.
     *
     * @return false on Galera, or if any check fails. Only a transaction can then tell why
     */
    boolean tryConfirmUpload(Connection connection, long upload, int chunks) throws SQLException {
        if (status.isGalera()) {
            return false;
        }
        EntryIdentity entry = lastEntry;
        try (PreparedStatement update = connection.prepareStatement(CONFIRM_UPLOAD, Statement.RETURN_GENERATED_KEYS)) {
            update.setString(1, vpn);
            update.setLong(2, opening.epoch());
            update.setLong(3, lastTouch.get());
            update.setString(4, vpn);
            update.setLong(5, entry.commitNo());
            update.setLong(6, entry.nonce());
            update.setString(7, vpn);
            update.setLong(8, opening.epoch());
            update.setLong(9, upload);
            update.setInt(10, chunks);
            if (update.executeUpdate() == 0) {
                return false;
            }
            try (ResultSet touch = update.getGeneratedKeys()) {
                if (!touch.next()) {
                    return false;
                }
                lastTouch.accumulateAndGet(touch.getLong(1), Math::max);
                return true;
            }
        }
    }

    /** Runs one autocommit update of the owner's row. Returns false if another server has taken the VPN over. */
    boolean updateOwnerRow(Connection connection, String assignment) throws SQLException {
        boolean locked = tryLockBriefly();
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE vpn_owner SET " + assignment + " WHERE vpn = ? AND epoch = ?")) {
            update.setString(1, vpn);
            update.setLong(2, opening.epoch());
            return update.executeUpdate() == 1;
        } finally {
            if (locked) {
                galeraWrites.unlock();
            }
        }
    }

    /** A heartbeat would abort a transaction on another Galera member, but must not wait long for a stuck one. */
    private boolean tryLockBriefly() {
        try {
            return galeraWrites.tryLock(HEARTBEAT_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void inTransaction(Supplier<EntryIdentity> expected, Consumer<StatelessSession> work) {
        AtomicLong touch = new AtomicLong();
        sessions.inOwnerTransaction(vpn, opening.epoch(), session -> {
            // The owner's row is locked and incremented, so the clean-up task cannot delete the entry meanwhile.
            StoredState stored = session.doReturningWork(connection -> read(connection, expected.get()));
            if (!stored.hasLastEntry() || stored.touch() <= lastTouch.get()) {
                throw new FencedException(describeLoss());
            }
            touch.set(stored.touch());
            work.accept(session);
        });
        lastTouch.accumulateAndGet(touch.get(), Math::max);
    }

    /** Reports lost commits only after recording the loss in the database, so that the VPN's next owner takes new {@link Origins}. */
    Verdict verify(Connection connection) throws SQLException {
        while (status.rollback().isEmpty()) {
            EntryIdentity entry = lastEntry;
            long touch = lastTouch.get();
            StoredState stored = read(connection, entry);
            if (stored.touch() >= touch && (stored.hasLastEntry() || stored.continued())) {
                if (stored.epoch() != opening.epoch()) {
                    return Verdict.TAKEN_OVER;
                }
                if (!stored.marked()) {
                    if (stored.formerMark() != 0) {
                        Origins.carryOver(connection, stored.formerMark());
                    }
                    return Verdict.OWNED;
                }
                status.rolledBack("Another broker or an administrator reported that the database lost commits");
            } else if (entry.equals(lastEntry)) { // else a newer entry exists, and this one may have been deleted
                Origins.invalidate(connection, vpn);
                status.rolledBack(describeLoss());
            }
        }
        return Verdict.ROLLED_BACK;
    }

    private String describeLoss() {
        return "The database has lost commits of VPN '" + vpn + "', whose log had reached entry "
                + lastEntry.commitNo();
    }

    private StoredState read(Connection connection, EntryIdentity entry) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(QUERY)) {
            query.setLong(1, entry.commitNo());
            query.setLong(2, entry.nonce());
            query.setLong(3, opening.commitNo());
            query.setLong(4, opening.nonce());
            query.setLong(5, opening.epoch());
            query.setLong(6, entry.commitNo());
            query.setString(7, vpn);
            try (ResultSet row = query.executeQuery()) {
                return row.next()
                        ? new StoredState(
                                row.getLong(1),
                                row.getLong(2),
                                row.getBoolean(3),
                                row.getBoolean(4),
                                row.getBoolean(5),
                                row.getLong(6))
                        : new StoredState(0, 0, false, false, false, 0);
            }
        }
    }
}
