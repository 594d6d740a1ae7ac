package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.LogEntry;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads log entries (one row per commit) with short statements [LOG.md L11, L18]. May be used from any thread. */
record EntryReader(SessionRunner sessions, String vpn) {
    private static final String HEADS = """
            select new LogEntry(e.vpn, e.commitNo, e.epoch, e.nonce, e.firstMsgId, e.lastMsgId,
                e.firstTime, e.lastTime, e.bodyBytes, e.head)
            from LogEntry e where e.vpn = :vpn and e.commitNo\s""";

    private static final String SCAN = """
            SELECT commit_no, epoch, nonce, first_msg_id, last_msg_id, first_time, last_time, body_bytes, head, body
            FROM log_entry FORCE INDEX (PRIMARY) WHERE vpn = ? AND commit_no BETWEEN ? AND ? ORDER BY commit_no""";

    List<LogEntry> heads(long fromCommitNo, long toCommitNo) {
        return sessions.call(session -> session.createSelectionQuery(
                        HEADS + "between :from and :to order by e.commitNo", LogEntry.class)
                .setParameter("vpn", vpn)
                .setParameter("from", fromCommitNo)
                .setParameter("to", toCommitNo)
                .getResultList());
    }

    /** Queries the sizes first, so that metadata beyond the caller's byte limit is not transferred. */
    List<LogEntry> heads(List<Long> commitNos, long maxBytes) {
        List<Long> selected = limitByHeadSize(commitNos, maxBytes);
        if (selected.isEmpty()) {
            return List.of();
        }
        Map<Long, LogEntry> found = new HashMap<>();
        sessions.call(session -> session.createSelectionQuery(HEADS + "in (:commitNos)", LogEntry.class)
                        .setParameter("vpn", vpn)
                        .setParameterList("commitNos", selected)
                        .getResultList())
                .forEach(entry -> found.put(entry.commitNo(), entry));
        return selected.stream().map(found::get).filter(Objects::nonNull).toList();
    }

    private List<Long> limitByHeadSize(List<Long> commitNos, long maxBytes) {
        if (commitNos.isEmpty()) {
            return List.of();
        }
        Map<Long, Long> sizes = new HashMap<>();
        sessions.call(session -> session.createNativeQuery(
                                "SELECT commit_no, LENGTH(head) FROM log_entry WHERE vpn = :vpn AND commit_no IN (:commitNos)",
                                Object[].class)
                        .setParameter("vpn", vpn)
                        .setParameterList("commitNos", commitNos)
                        .getResultList())
                .forEach(row -> sizes.put(((Number) row[0]).longValue(), ((Number) row[1]).longValue()));
        List<Long> result = new ArrayList<>();
        long bytes = 0;
        for (long commitNo : commitNos) {
            Long size = sizes.get(commitNo);
            if (bytes > maxBytes) {
                break;
            }
            if (size != null) {
                result.add(commitNo);
                bytes += size;
            }
        }
        return result;
    }

    /** Queries the sizes first, so that bodies beyond the caller's byte limit are not transferred. */
    List<LogEntry> entries(long fromCommitNo, int maxEntries, long maxBytes) {
        if (maxEntries == 1) {
            LogEntry entry = sessions.call(session ->
                            Optional.ofNullable(session.get(LogEntry.class, new LogEntry.Key(vpn, fromCommitNo))))
                    .orElse(null);
            if (entry != null) {
                return List.of(entry);
            }
        }
        long to = lastCommitWithinLimits(fromCommitNo, maxEntries, maxBytes);
        if (to < fromCommitNo) {
            return List.of();
        }
        return sessions.call(session -> session.createSelectionQuery(
                        "from LogEntry e where e.vpn = :vpn and e.commitNo between :from and :to order by e.commitNo",
                        LogEntry.class)
                .setParameter("vpn", vpn)
                .setParameter("from", fromCommitNo)
                .setParameter("to", to)
                .getResultList());
    }

    /** Uses JDBC, because a search of the whole log would otherwise spend much of its time on mapping entities. */
    List<LogEntry> scan(long fromCommitNo, long toCommitNo) {
        return sessions.call(session -> session.doReturningWork(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(SCAN)) {
                statement.setString(1, vpn);
                statement.setLong(2, fromCommitNo);
                statement.setLong(3, toCommitNo);
                try (ResultSet rows = statement.executeQuery()) {
                    return entries(rows);
                }
            }
        }));
    }

    private List<LogEntry> entries(ResultSet rows) throws SQLException {
        List<LogEntry> entries = new ArrayList<>();
        while (rows.next()) {
            entries.add(new LogEntry(
                    vpn,
                    rows.getLong(1),
                    rows.getLong(2),
                    rows.getLong(3),
                    rows.getLong(4),
                    rows.getLong(5),
                    rows.getLong(6),
                    rows.getLong(7),
                    rows.getInt(8),
                    rows.getBytes(9),
                    rows.getBytes(10)));
        }
        return entries;
    }

    byte @Nullable [] body(long commitNo, int bodyBytes, int offset, int length) {
        return sessions.call(session -> session.createNativeQuery(
                                "SELECT SUBSTRING(body, :start, :length) FROM log_entry"
                                        + " WHERE vpn = :vpn AND commit_no = :commitNo AND body_bytes = :bodyBytes",
                                byte[].class)
                        .setParameter("start", offset + 1)
                        .setParameter("length", length)
                        .setParameter("vpn", vpn)
                        .setParameter("commitNo", commitNo)
                        .setParameter("bodyBytes", bodyBytes)
                        .uniqueResultOptional())
                .orElse(null);
    }

    Map<ContentRange, byte[]> ranges(List<ContentRange> ranges) {
        return new RangeReader(sessions, vpn).read(ranges);
    }

    private long lastCommitWithinLimits(long fromCommitNo, int maxEntries, long maxBytes) {
        List<Object[]> sizes = sessions.call(session -> session.createNativeQuery(
                        "SELECT commit_no, body_bytes + LENGTH(head) FROM log_entry"
                                + " WHERE vpn = :vpn AND commit_no >= :from ORDER BY commit_no LIMIT :most",
                        Object[].class)
                .setParameter("vpn", vpn)
                .setParameter("from", fromCommitNo)
                .setParameter("most", maxEntries)
                .getResultList());
        long last = fromCommitNo - 1;
        long bytes = 0;
        for (Object[] row : sizes) {
            last = ((Number) row[0]).longValue();
            bytes += ((Number) row[1]).longValue();
            if (bytes > maxBytes) {
                break;
            }
        }
        return last;
    }
}
