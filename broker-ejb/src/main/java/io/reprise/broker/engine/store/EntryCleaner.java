package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.LogEntry;
import java.util.List;
import java.util.Set;
import org.hibernate.StatelessSession;

/**
 * Deletes and rewrites log entries (one row per commit) to free their space [LOG.md L16, L18]. Used by background tasks.
 *
 * <p>These entries are never deleted, even on request:
 * <ul>
 *   <li>opening entries, which takeovers write and whose commit numbers must stay taken [LOG.md L7];
 *   <li>the last entry, which marks the tail and lets the owner recognise its log [LOG.md L9];
 *   <li>entries that recovery would apply.
 * </ul>
 */
final class EntryCleaner {
    private static final int ROWS_PER_STATEMENT = 100;

    private final OwnerWrites writes;
    private final String vpn;
    private final Set<Long> openingCommitNos;

    EntryCleaner(OwnerWrites writes, Set<Long> openingCommitNos) {
        this.writes = writes;
        this.vpn = writes.vpn();
        this.openingCommitNos = openingCommitNos;
    }

    void delete(List<Long> commitNos) {
        long last = writes.lastEntry().commitNo();
        List<Long> deletable = commitNos.stream()
                .filter(commitNo -> commitNo < last && !openingCommitNos.contains(commitNo))
                .sorted()
                .toList();
        for (int from = 0; from < deletable.size(); from += ROWS_PER_STATEMENT) {
            List<Long> batch = deletable.subList(from, Math.min(deletable.size(), from + ROWS_PER_STATEMENT));
            writes.inTransaction(session -> delete(session, batch));
        }
    }

    private void delete(StatelessSession session, List<Long> commitNos) {
        session.createMutationQuery("delete from LogEntry e where e.vpn = :vpn and e.commitNo in :dead"
                        + " and e.commitNo < (select c.tailFrom from Checkpoint c where c.vpn = :vpn)")
                .setParameter("vpn", vpn)
                .setParameterList("dead", commitNos)
                .executeUpdate();
    }

    /**
     * Replaces the metadata and bodies of entries, and keeps their commit numbers, nonces, ids and times. A row with a
     * different nonce is left unchanged.
     */
    void rewrite(List<LogEntry> compacted) {
        writes.inTransaction(session -> compacted.forEach(entry -> rewrite(session, entry)));
    }

    private void rewrite(StatelessSession session, LogEntry compacted) {
        session.createMutationQuery("""
                        update LogEntry e set e.head = :head, e.body = :body, e.bodyBytes = :bytes
                        where e.vpn = :vpn and e.commitNo = :commitNo and e.nonce = :nonce""")
                .setParameter("head", compacted.head())
                .setParameter("body", compacted.body())
                .setParameter("bytes", compacted.bodyBytes())
                .setParameter("vpn", vpn)
                .setParameter("commitNo", compacted.commitNo())
                .setParameter("nonce", compacted.nonce())
                .executeUpdate();
    }
}
