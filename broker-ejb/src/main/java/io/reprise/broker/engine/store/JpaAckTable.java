package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.AckBlock;
import io.reprise.broker.model.store.RecoveryRow;
import io.reprise.broker.model.store.RestorePointRow;
import java.util.List;
import java.util.Optional;

/** The table {@code ack_block}, for one owner of a VPN. */
record JpaAckTable(SessionRunner sessions, OwnerWrites writes) implements AckTable {
    private static final String BEFORE =
            "from AckBlock b where b.vpn = :vpn and b.startOffset < :offset order by b.startOffset";

    @Override
    public List<AckBlock> newestBefore(long offset, int limit) {
        return list(BEFORE + " desc", offset, limit);
    }

    @Override
    public List<AckBlock> oldestFrom(long offset, int limit) {
        return list(
                "from AckBlock b where b.vpn = :vpn and b.startOffset >= :offset order by b.startOffset",
                offset,
                limit);
    }

    private List<AckBlock> list(String query, long offset, int limit) {
        return sessions.call(session -> session.createSelectionQuery(query, AckBlock.class)
                .setParameter("vpn", writes.vpn())
                .setParameter("offset", offset)
                .setMaxResults(limit)
                .getResultList());
    }

    @Override
    public void deleteBefore(long offset) {
        writes.inTransaction(session -> session.createMutationQuery(
                        "delete from AckBlock b where b.vpn = :vpn and b.startOffset < :offset")
                .setParameter("vpn", writes.vpn())
                .setParameter("offset", offset)
                .executeUpdate());
    }

    @Override
    public List<RestorePointRow> restorePoints() {
        return sessions.call(session -> session.createSelectionQuery(
                        "from RestorePointRow p where p.vpn = :vpn", RestorePointRow.class)
                .setParameter("vpn", writes.vpn())
                .getResultList());
    }

    @Override
    public List<RecoveryRow> recoveries() {
        return sessions.call(
                session -> session.createSelectionQuery("from RecoveryRow r where r.vpn = :vpn", RecoveryRow.class)
                        .setParameter("vpn", writes.vpn())
                        .getResultList());
    }

    @Override
    public Optional<String> loadedBackupId(String schema) {
        return sessions.call(session -> session.createNativeQuery(
                        "SELECT backup_id FROM loaded_backup WHERE schema_name = :schema", String.class)
                .setParameter("schema", schema)
                .uniqueResultOptional());
    }

    @Override
    public void forgetLoadedBackup(String schema) {
        writes.inTransaction(
                session -> session.createNativeMutationQuery("DELETE FROM loaded_backup WHERE schema_name = :schema")
                        .setParameter("schema", schema)
                        .executeUpdate());
    }
}
