package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.LogEntry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads log entries (one row per commit) with short statements [LOG.md L11, L18]. May be used from any thread. */
record EntryReader(SessionRunner sessions, String vpn) {
    private static final String HEADS = """
            select new LogEntry(e.vpn, e.commitNo, e.epoch, e.nonce, e.firstMsgId, e.lastMsgId,
                e.firstTime, e.lastTime, e.bodyBytes, e.head)
            from LogEntry e where e.vpn = :vpn and e.commitNo between :from and :to order by e.commitNo""";

    private static final String COLUMNS =
            "commit_no, epoch, nonce, first_msg_id, last_msg_id, first_time, last_time, body_bytes, head, ";

    /** What is read of an entry, as SQL expressions for its body and its size. */
    private enum Part {
        HEAD("NULL", "LENGTH(head)"),
        WHOLE("body", "LENGTH(head) + body_bytes");

        final String body;
        final String size;

        Part(String body, String size) {
            this.body = body;
            this.size = size;
        }
    }

    List<LogEntry> heads(long fromCommitNo, long toCommitNo) {
        return sessions.call(session -> session.createSelectionQuery(HEADS, LogEntry.class)
                .setParameter("vpn", vpn)
                .setParameter("from", fromCommitNo)
                .setParameter("to", toCommitNo)
                .getResultList());
    }

    List<LogEntry> heads(List<Long> commitNos, long maxBytes) {
        return read(Part.HEAD, commitNos, maxBytes);
    }

    Optional<LogEntry> entry(long commitNo) {
        return sessions.call(
                session -> Optional.ofNullable(session.get(LogEntry.class, new LogEntry.Key(vpn, commitNo))));
    }

    List<LogEntry> entries(List<Long> commitNos, long maxBytes) {
        return read(Part.WHOLE, commitNos, maxBytes);
    }

    List<LogEntry> scan(long fromCommitNo, long toCommitNo) {
        return select(COLUMNS + Part.WHOLE.body, between(fromCommitNo, toCommitNo), this::toEntry).stream()
                .sorted(Comparator.comparingLong(LogEntry::commitNo))
                .toList();
    }

    byte @Nullable [] body(long commitNo, int bodyBytes, int offset, int length) {
        List<byte[]> found = select(
                "SUBSTRING(body, " + (offset + 1) + ", " + length + ")",
                "commit_no = " + commitNo + " AND body_bytes = " + bodyBytes,
                row -> row.getBytes(1));
        return found.isEmpty() ? null : found.get(0);
    }

    Map<ContentRange, byte[]> ranges(List<ContentRange> ranges) {
        return new RangeReader(sessions, vpn).read(ranges);
    }

    private List<LogEntry> read(Part part, List<Long> commitNos, long maxBytes) {
        List<Long> selected = maxBytes == VpnStore.ANY_SIZE || commitNos.size() <= 1
                ? commitNos
                : limitBySize(part, commitNos, maxBytes);
        if (selected.isEmpty()) {
            return List.of();
        }
        Map<Long, LogEntry> found = new HashMap<>();
        select(COLUMNS + part.body, among(selected), this::toEntry)
                .forEach(entry -> found.put(entry.commitNo(), entry));
        return selected.stream().map(found::get).filter(Objects::nonNull).toList();
    }

    /** Queries the sizes, so that entries beyond the caller's limit are not transferred. */
    private List<Long> limitBySize(Part part, List<Long> commitNos, long maxBytes) {
        Map<Long, Long> sizes = new HashMap<>();
        select("commit_no, " + part.size, among(commitNos), row -> Map.entry(row.getLong(1), row.getLong(2)))
                .forEach(size -> sizes.put(size.getKey(), size.getValue()));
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

    /** Entries that lie close together are found by one scan, which costs MariaDB less than looking each of them up. */
    private static String among(List<Long> commitNos) {
        long first = Collections.min(commitNos);
        long last = Collections.max(commitNos);
        if (last - first + 1 == commitNos.size()) {
            return between(first, last);
        }
        String list = commitNos.stream().map(String::valueOf).collect(Collectors.joining(",", " IN (", ")"));
        // The addition hides the list from the optimizer.
        return last - first < 3L * commitNos.size()
                ? between(first, last) + " AND commit_no + 0" + list
                : "commit_no" + list;
    }

    private static String between(long fromCommitNo, long toCommitNo) {
        return "commit_no BETWEEN " + fromCommitNo + " AND " + toCommitNo;
    }

    /** Apart from constant names, only numbers become part of the text. */
    private <T> List<T> select(String columns, String condition, RowReader<T> reader) {
        return sessions.readLog(
                "SELECT " + columns + " FROM log_entry FORCE INDEX (PRIMARY) WHERE vpn = ? AND " + condition,
                vpn,
                reader);
    }

    /** A pass through the whole log would spend much of its time in Hibernate's mapping. */
    private LogEntry toEntry(ResultSet row) throws SQLException {
        return new LogEntry(
                vpn,
                row.getLong(1),
                row.getLong(2),
                row.getLong(3),
                row.getLong(4),
                row.getLong(5),
                row.getLong(6),
                row.getLong(7),
                row.getInt(8),
                row.getBytes(9),
                row.getBytes(10));
    }
}
