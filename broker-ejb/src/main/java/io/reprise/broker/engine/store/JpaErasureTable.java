package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.ErasureRow;
import java.util.List;
import org.hibernate.StatelessSession;

/** The table {@code erasure}, for one owner of a VPN. */
record JpaErasureTable(SessionRunner sessions, OwnerWrites writes) implements ErasureTable {
    @Override
    public List<ErasureRow> all() {
        return sessions.call(
                session -> session.createSelectionQuery("from ErasureRow e where e.vpn = :vpn", ErasureRow.class)
                        .setParameter("vpn", writes.vpn())
                        .getResultList());
    }

    @Override
    public void save(ErasureRow row) {
        writes.inTransaction(session -> {
            delete(session, row.jobId());
            session.insert(row);
        });
    }

    @Override
    public void delete(String jobId) {
        writes.inTransaction(session -> delete(session, jobId));
    }

    private void delete(StatelessSession session, String jobId) {
        session.createMutationQuery("delete from ErasureRow e where e.vpn = :vpn and e.jobId = :id")
                .setParameter("vpn", writes.vpn())
                .setParameter("id", jobId)
                .executeUpdate();
    }
}
