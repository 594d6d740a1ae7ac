package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.store.VpnOwner;
import java.util.List;
import java.util.Optional;
import org.hibernate.StatelessSession;

/**
 * Deletes the rows that a deleted VPN has left. The cleaner first takes the VPN over like an owner [LOG.md L7, L8]. That fences
 * the last owner, and protects a VPN of the same name that is created meanwhile.
 *
 * <p>The owner's row, the log entries (commits) that takeovers wrote, and one final entry are kept. They keep all former owners
 * fenced, also from a later VPN of the same name, which continues their commit numbers, ids and takeover numbers (epochs).
 *
 * <p>The clean-up is idempotent and may be repeated after a failure. It may run on any thread.
 */
record DeletedVpnCleaner(SessionRunner sessions, String vpn) {
    private static final int ROWS_PER_STATEMENT = 100;

    /** All tables with a VPN column, except the log and those whose rows are kept. */
    static final List<String> CLEARED_TABLES = List.of(
            "subscription",
            "endpoint",
            "replay_log",
            "replay_log_filter",
            "vpn_object",
            "backlog",
            "endpoint_total",
            "delivery_note",
            "publisher_sequence",
            "client_session",
            "key_block",
            "prepared_branch",
            "entry_block",
            "message_history",
            "commit_slot",
            "commit_slot_key",
            "body_chunk",
            "ack_block",
            "restore_point",
            "erasure",
            "recovery");

    /** Those that exist only from the latest format level on. */
    static final List<String> CLEARED_IF_PRESENT = List.of("entry_segment");

    /**
     * @throws FencedException if the VPN was recreated meanwhile, or another broker is also cleaning it up
     */
    void clear() {
        Optional<LogEntry> openingEntry = sessions.inTransaction(this::takeOver);
        openingEntry.ifPresent(opening -> {
            long epoch = opening.epoch();
            CLEARED_IF_PRESENT.stream().filter(this::exists).forEach(table -> clear(epoch, table, ""));
            CLEARED_TABLES.forEach(table -> clear(epoch, table, ""));
            sessions.inOwnerTransaction(vpn, epoch, session -> endLog(session, opening));
            clear(
                    epoch,
                    "log_entry",
                    " AND commit_no NOT IN (SELECT commit_no FROM vpn_takeover WHERE vpn = :vpn)"
                            + " AND commit_no < (SELECT as_of FROM checkpoint WHERE vpn = :vpn)");
        });
    }

    /** Returns the entry that the takeover wrote, or empty if there is nothing to clean up or the VPN exists. */
    private Optional<LogEntry> takeOver(StatelessSession session) {
        boolean nothingToClean = session.get(VpnOwner.class, vpn) == null || session.get(Vpn.class, vpn) != null;
        return nothingToClean
                ? Optional.empty()
                : Optional.of(new Takeover(session, vpn, "deleted").runWithoutExistenceCheck());
    }

    private boolean exists(String table) {
        return sessions.call(session -> !session.createNativeQuery(
                        "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = :name",
                        String.class)
                .setParameter("name", table)
                .getResultList()
                .isEmpty());
    }

    private void clear(long epoch, String table, String condition) {
        int[] deleted = {ROWS_PER_STATEMENT};
        while (deleted[0] == ROWS_PER_STATEMENT) {
            sessions.inOwnerTransaction(
                    vpn,
                    epoch,
                    session -> deleted[0] = session.createNativeMutationQuery("DELETE FROM " + table
                                    + " WHERE vpn = :vpn" + condition + " LIMIT " + ROWS_PER_STATEMENT)
                            .setParameter("vpn", vpn)
                            .executeUpdate());
        }
    }

    /**
     * Writes a checkpoint so that a later VPN of this name applies none of this log and reuses none of its ids. This
     * must happen before the entries that record those ids are deleted. The later VPN's first entry must begin a block
     * of the entry index, because a checkpoint goes back to the start of the last block.
     */
    private void endLog(StatelessSession session, LogEntry opening) {
        long last = CommitBlock.blockEnd(opening.commitNo());
        if (last > opening.commitNo()) {
            session.insert(Takeover.fillerEntry(vpn, last, opening.epoch(), opening.lastTime()));
        }
        session.createNativeMutationQuery("""
                        REPLACE INTO checkpoint
                            (vpn, tail_from, as_of, last_msg_id, last_time, next_endpoint_id, logged_count, logged_bytes)
                        SELECT log.vpn, MAX(log.commit_no) + 1, MAX(log.commit_no),
                            GREATEST(MAX(log.last_msg_id), COALESCE(MAX(old.last_msg_id), 0)),
                            GREATEST(MAX(log.last_time), COALESCE(MAX(old.last_time), 0)),
                            COALESCE(MAX(old.next_endpoint_id), 1), 0, 0
                        FROM log_entry log LEFT JOIN checkpoint old ON old.vpn = log.vpn
                        WHERE log.vpn = :vpn GROUP BY log.vpn""").setParameter("vpn", vpn).executeUpdate();
    }
}
