package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.LogEntry;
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
