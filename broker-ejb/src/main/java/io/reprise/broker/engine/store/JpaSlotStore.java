package io.reprise.broker.engine.store;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.hibernate.jdbc.ReturningWork;
import org.jspecify.annotations.Nullable;

/** The tables {@code commit_slot} and {@code commit_slot_key}. Thread-safe. */
record JpaSlotStore(SessionRunner sessions, OwnerWrites writes) implements SlotStore {
    private static final String COLUMNS = "id, epoch, seq, LEFT(unit, 8)";

    /** Without the index, MariaDB may scan so small a table, and lock the slots of other transactions on the way. */
    private static final String TABLE = "commit_slot FORCE INDEX (PRIMARY)";

    /** The procedure serves all VPNs, so its key is stored under a name that no VPN has. */
    private static final String PROCEDURE_KEY = "";

    /** Galera's flow control lets a member fall behind by a few dozen transactions. */
    private static final int GALERA_REUSE_DISTANCE = 128;

    @Override
    public SlotProcedure procedure(byte[] candidateKey) {
        byte[] key = key(PROCEDURE_KEY, candidateKey);
        return query(connection -> SlotProcedure.install(connection, key));
    }

    @Override
    public int reuseDistance() {
        return writes.status().isGalera() ? GALERA_REUSE_DISTANCE : 0;
    }

    @Override
    public byte[] key(byte[] candidate) {
        return key(writes.vpn(), candidate);
    }

    private byte[] key(String name, byte[] candidate) {
        byte[] stored = readKey(name);
        if (stored != null) {
            return stored;
        }
        writes.inTransaction(session -> session.createNativeMutationQuery(
                        "INSERT IGNORE INTO commit_slot_key (vpn, secret) VALUES (:vpn, :secret)")
                .setParameter("vpn", name)
                .setParameter("secret", candidate)
                .executeUpdate());
        return Objects.requireNonNull(readKey(name));
    }

    private byte @Nullable [] readKey(String name) {
        return sessions.call(session -> session.createNativeQuery(
                                "SELECT secret FROM commit_slot_key WHERE vpn = :vpn", byte[].class)
                        .setParameter("vpn", name)
                        .uniqueResultOptional())
                .orElse(null);
    }

    @Override
    public List<Long> ids() {
        return sessions.call(
                session -> session.createNativeQuery("SELECT id FROM commit_slot WHERE vpn = :vpn", Long.class)
                        .setParameter("vpn", writes.vpn())
                        .getResultList());
    }

    @Override
    public void create(List<Long> ids) {
        writes.inTransaction(session -> session.doWork(connection -> {
            try (PreparedStatement insert = connection.prepareStatement(
                    "INSERT INTO commit_slot (id, vpn, epoch, seq) VALUES (?, ?, " + FIRST_EPOCH + ", 0)")) {
                for (long id : ids) {
                    insert.setLong(1, id);
                    insert.setString(2, writes.vpn());
                    insert.executeUpdate();
                }
            }
        }));
    }

    @Override
    public List<Row> read(Collection<Long> ids) {
        return query(connection ->
                select(connection, "SELECT " + COLUMNS + " FROM " + TABLE + where(ids), JpaSlotStore::row));
    }

    @Override
    public List<Row> fence(Collection<Long> ids) {
        AtomicReference<List<Row>> fenced = new AtomicReference<>(List.of());
        writes.inTransaction(session -> session.doWork(connection -> {
            List<Row> rows = lockAvailable(connection, ids);
            // Only a real update conflicts with a writer on another Galera member.
            update(connection, "epoch = epoch + 1", rows);
            fenced.set(rows.stream()
                    .map(row -> new Row(row.id(), row.epoch() + 1, row.sequence(), row.stamp()))
                    .toList());
        }));
        return Objects.requireNonNull(fenced.get());
    }

    @Override
    public @Nullable Content readUncommitted(long id) {
        List<Content> found = query(connection -> {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
            try {
                return select(
                        connection,
                        "SELECT " + COLUMNS + ", unit FROM " + TABLE + where(List.of(id)),
                        result -> new Content(row(result), result.getBytes(5)));
            } finally {
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            }
        });
        return found.isEmpty() ? null : found.get(0);
    }

    @Override
    public void clear(Map<Long, Long> sequencesById) {
        writes.inTransaction(session -> session.doWork(connection -> update(
                connection,
                "unit = NULL",
                lockAvailable(connection, sequencesById.keySet()).stream()
                        .filter(row -> row.sequence() <= sequencesById.getOrDefault(row.id(), -1L))
                        .toList())));
    }

    private static List<Row> lockAvailable(Connection connection, Collection<Long> ids) throws SQLException {
        return select(
                connection,
                "SELECT " + COLUMNS + " FROM " + TABLE + where(ids) + " FOR UPDATE SKIP LOCKED",
                JpaSlotStore::row);
    }

    private static void update(Connection connection, String assignment, List<Row> rows) throws SQLException {
        if (!rows.isEmpty()) {
            try (Statement statement = connection.createStatement()) {
                statement.executeUpdate("UPDATE " + TABLE + " SET " + assignment
                        + where(rows.stream().map(Row::id).toList()));
            }
        }
    }

    private static String where(Collection<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(",", " WHERE id IN (", ")"));
    }

    private static Row row(ResultSet result) throws SQLException {
        byte[] start = result.getBytes(4);
        long stamp = start == null || start.length < Long.BYTES
                ? 0
                : ByteBuffer.wrap(start).getLong();
        return new Row(result.getLong(1), result.getLong(2), result.getLong(3), stamp);
    }

    private static <T> List<T> select(Connection connection, String query, RowReader<T> reader) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            return reader.readAll(result);
        }
    }

    private <T> T query(ReturningWork<T> work) {
        return sessions.call(session -> session.doReturningWork(work));
    }
}
