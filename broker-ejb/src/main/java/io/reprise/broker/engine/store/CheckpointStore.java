package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.BacklogRow;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.ClientSessionRow;
import io.reprise.broker.model.store.DeliveryNote;
import io.reprise.broker.model.store.EndpointEntity;
import io.reprise.broker.model.store.EndpointTotal;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.EntrySegment;
import io.reprise.broker.model.store.KeyBlock;
import io.reprise.broker.model.store.PreparedBranch;
import io.reprise.broker.model.store.PublisherSequence;
import io.reprise.broker.model.store.ReplayLogEntity;
import io.reprise.broker.model.store.ReplayLogFilterEntity;
import io.reprise.broker.model.store.SubscriptionEntity;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.store.VpnObjectEntity;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.hibernate.ScrollMode;
import org.hibernate.ScrollableResults;
import org.hibernate.StatelessSession;
import org.hibernate.query.MutationQuery;
import org.hibernate.query.SelectionQuery;
import org.jspecify.annotations.Nullable;

/**
 * Writes checkpoints of the in-memory state, and loads them for recovery [LOG.md L15]. Used by background tasks and the
 * recovering thread.
 */
final class CheckpointStore {
    private static final List<Class<?>> CHECKPOINT_ENTITIES = List.of(
            EndpointTotal.class,
            BacklogRow.class,
            DeliveryNote.class,
            PublisherSequence.class,
            ClientSessionRow.class,
            KeyBlock.class,
            PreparedBranch.class);
    private static final List<String> ENDPOINT_TABLES = List.of("backlog", "delivery_note", "endpoint_total");
    private static final List<String> BACKLOG_TABLES = List.of("backlog", "delivery_note");
    private static final int FETCH_SIZE = 1_000;
    private static final int ROWS_PER_DELETE = 1_000;

    private final SessionRunner sessions;
    private final String vpn;
    private final OwnerWrites writes;

    CheckpointStore(SessionRunner sessions, OwnerWrites writes) {
        this.sessions = sessions;
        this.vpn = writes.vpn();
        this.writes = writes;
    }

    /**
     * Writes a batch. The rows of deleted endpoints and dropped backlogs may be many, so they are deleted first, a limited number in each
     * transaction. This is safe because recovery ignores them, whether or not the rest of the batch is written. Temporary queues have
     * few rows or none, so all endpoints share their statements, and the last of them share the batch's transaction.
     */
    void write(CheckpointBatch batch) {
        batch.droppedBacklogs().forEach(this::deleteBacklog);
        boolean[] written = {false};
        while (!written[0]) {
            writes.inTransaction(session -> {
                written[0] = batch.deletedEndpoints().isEmpty()
                        || deleteSomeRows(session, ENDPOINT_TABLES, batch.deletedEndpoints(), null);
                if (written[0]) {
                    session.doWork(connection -> writeRows(connection, batch));
                }
            });
        }
    }

    private static void writeRows(Connection connection, CheckpointBatch batch) throws SQLException {
        for (Map.Entry<Class<?>, List<Object>> rows : byType(batch.upserts())) {
            CheckpointTable.of(rows.getKey()).upsert(connection, rows.getValue());
        }
        for (Map.Entry<Class<?>, List<Object>> rows : byType(batch.deletes())) {
            CheckpointTable.of(rows.getKey()).delete(connection, rows.getValue());
        }
        CheckpointTable.of(Checkpoint.class).upsert(connection, List.of(batch.checkpoint()));
    }

    private static Set<Map.Entry<Class<?>, List<Object>>> byType(List<Object> rows) {
        Map<Class<?>, List<Object>> byType = new LinkedHashMap<>();
        rows.forEach(row -> byType.computeIfAbsent(row.getClass(), type -> new ArrayList<>())
                .add(row));
        return byType.entrySet();
    }

    private void deleteBacklog(CheckpointBatch.DroppedBacklog backlog) {
        boolean[] done = {false};
        while (!done[0]) {
            writes.inTransaction(session -> done[0] =
                    deleteSomeRows(session, BACKLOG_TABLES, List.of(backlog.endpointId()), backlog.generation()));
        }
    }

    /**
     * Returns whether no row is left.
     *
     * @param generation the backlog whose rows are deleted; null for all backlogs of the endpoints
     */
    private boolean deleteSomeRows(
            StatelessSession session, List<String> tables, List<Long> endpointIds, @Nullable Integer generation) {
        for (String table : tables) {
            MutationQuery delete = session.createNativeMutationQuery("DELETE FROM " + table
                            + " WHERE vpn = :vpn AND endpoint_id IN (:endpoints)"
                            + (generation == null ? "" : " AND generation = :generation") + " LIMIT "
                            + ROWS_PER_DELETE)
                    .setParameter("vpn", vpn)
                    .setParameterList("endpoints", endpointIds);
            if (generation != null) {
                delete.setParameter("generation", generation);
            }
            if (delete.executeUpdate() == ROWS_PER_DELETE) {
                return false;
            }
        }
        return true;
    }

    CheckpointHeader load(long tailCommitNo, Consumer<Object> rows) {
        return sessions.call(session -> {
            for (Class<?> type : CHECKPOINT_ENTITIES) {
                if (type == DeliveryNote.class) {
                    session.doWork(connection -> streamNotes(connection, rows));
                } else {
                    stream(session, type, rows);
                }
            }
            streamIndex(session, segments(session), rows);
            Vpn row = session.get(Vpn.class, vpn);
            return new CheckpointHeader(row.origin(), session.get(Checkpoint.class, vpn), tailCommitNo);
        });
    }

    /** Every dead letter has such a row, and Hibernate takes several times as long to build its entity. */
    private void streamNotes(Connection connection, Consumer<Object> rows) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("""
                SELECT endpoint_id, generation, msg_id, as_of, delivery_count, presented, delayed_until, original_msg_id, expiration, doubt
                FROM delivery_note WHERE vpn = ? ORDER BY endpoint_id, generation, msg_id""")) {
            query.setString(1, vpn);
            query.setFetchSize(FETCH_SIZE);
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    rows.accept(note(row));
                }
            }
        }
    }

    private DeliveryNote note(ResultSet row) throws SQLException {
        return new DeliveryNote(
                        vpn,
                        row.getLong(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getLong(4),
                        row.getInt(5),
                        row.getInt(6),
                        row.getLong(7),
                        row.getLong(8),
                        row.getLong(9))
                .doubt(row.getInt(10));
    }

    private List<EntrySegment> segments(StatelessSession session) {
        return session.createSelectionQuery("""
                        select new EntrySegment(s.vpn, s.firstCommitNo, s.endCommitNo, s.content)
                        from EntrySegment s where s.vpn = :vpn order by s.firstCommitNo""", EntrySegment.class)
                .setParameter("vpn", vpn)
                .getResultList();
    }

    private void streamIndex(StatelessSession session, List<EntrySegment> segments, Consumer<Object> rows) {
        segments.forEach(rows);
        long next = 0;
        for (EntrySegment segment : segments) {
            if (next < segment.firstCommitNo()) {
                stream(entryBlocks(session, next, segment.firstCommitNo()), rows);
            }
            next = segment.endCommitNo();
        }
        stream(entryBlocks(session, next, Long.MAX_VALUE), rows);
    }

    List<EntryBlock> entryBlocks(long fromCommitNo, long endCommitNo) {
        return sessions.call(
                session -> entryBlocks(session, fromCommitNo, endCommitNo).getResultList());
    }

    private SelectionQuery<EntryBlock> entryBlocks(StatelessSession session, long fromCommitNo, long endCommitNo) {
        return session.createSelectionQuery("""
                        from EntryBlock b where b.vpn = :vpn and b.firstCommitNo >= :from and b.firstCommitNo < :before
                        order by b.firstCommitNo""", EntryBlock.class)
                .setParameter("vpn", vpn)
                .setParameter("from", fromCommitNo)
                .setParameter("before", endCommitNo);
    }

    List<Object> loadConfiguration() {
        return sessions.call(session -> {
            List<Object> rows = new ArrayList<>();
            rows.add(session.get(Vpn.class, vpn));
            stream(session, EndpointEntity.class, rows::add);
            stream(session, SubscriptionEntity.class, rows::add);
            stream(session, ReplayLogEntity.class, rows::add);
            stream(session, ReplayLogFilterEntity.class, rows::add);
            stream(session, VpnObjectEntity.class, rows::add);
            return rows;
        });
    }

    /**
     * Streams the rows in key order, without holding them all in memory. The database snapshot stays open meanwhile,
     * which is harmless because these rows are not written during recovery.
     */
    private void stream(StatelessSession session, Class<?> type, Consumer<Object> rows) {
        stream(
                session.createSelectionQuery("from " + type.getSimpleName() + " e where e.vpn = :vpn", type)
                        .setParameter("vpn", vpn),
                rows);
    }

    private static void stream(SelectionQuery<?> query, Consumer<Object> rows) {
        try (ScrollableResults<?> results = query.setFetchSize(FETCH_SIZE).scroll(ScrollMode.FORWARD_ONLY)) {
            while (results.next()) {
                rows.accept(results.get());
            }
        }
    }
}
