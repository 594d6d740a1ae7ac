package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.UploadRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads many {@link ContentRange}s with one statement for the log and one for each upload (bodies stored in separate rows). Only those
 * bytes leave the database. May be used from any thread.
 */
record RangeReader(SessionRunner sessions, String vpn) {

    /** @param filter selects the rows of one upload; empty for the log */
    private record Source(String table, String keyColumn, String dataColumn, String filter) {
        static final Source LOG = new Source("log_entry", "commit_no", "body", "");

        static Source of(UploadRef upload) {
            return new Source(
                    "body_chunk",
                    "chunk_no",
                    "data",
                    " AND epoch = " + upload.epoch() + " AND upload = " + upload.upload());
        }
    }

    /** @param offset in the row's data */
    private record Piece(ContentRange range, int offset, int length) {}

    Map<ContentRange, byte[]> read(List<ContentRange> ranges) {
        Map<Source, Map<Long, List<Piece>>> sources = new HashMap<>();
        for (ContentRange range : ranges) {
            UploadRef upload = range.location().upload();
            int offset = range.location().offset();
            long row = upload == null ? range.commitNo() : offset / Uploads.CHUNK_BYTES;
            Piece piece = new Piece(
                    range,
                    upload == null ? offset : offset % Uploads.CHUNK_BYTES,
                    range.location().length());
            if (upload == null || piece.offset() + piece.length() <= Uploads.CHUNK_BYTES) {
                sources.computeIfAbsent(upload == null ? Source.LOG : Source.of(upload), none -> new HashMap<>())
                        .computeIfAbsent(row, none -> new ArrayList<>())
                        .add(piece);
            }
        }
        Map<ContentRange, byte[]> contents = new HashMap<>();
        sources.forEach((source, rows) -> contents.putAll(read(source, rows)));
        return contents;
    }

    private Map<ContentRange, byte[]> read(Source source, Map<Long, List<Piece>> rows) {
        record Row(long key, byte @Nullable [] joined) {}
        Map<ContentRange, byte[]> contents = new HashMap<>();
        for (Row row :
                sessions.readLog(sql(source, rows), vpn, result -> new Row(result.getLong(1), result.getBytes(2)))) {
            if (row.joined() != null) {
                split(row.joined(), rows.getOrDefault(row.key(), List.of()), contents);
            }
        }
        return contents;
    }

    /** Apart from constant names, only numbers become part of the text. */
    private static String sql(Source source, Map<Long, List<Piece>> rows) {
        StringBuilder cases = new StringBuilder();
        StringJoiner keys = new StringJoiner(",");
        rows.forEach((key, pieces) -> {
            keys.add(key.toString());
            cases.append(pieces.stream()
                    .map(piece -> "SUBSTRING(" + source.dataColumn() + "," + (piece.offset() + 1) + "," + piece.length()
                            + ")")
                    .collect(Collectors.joining(",", " WHEN " + key + " THEN CONCAT(", ")")));
        });
        return "SELECT " + source.keyColumn() + ", CASE " + source.keyColumn() + cases + " END FROM " + source.table()
                + " WHERE vpn = ?" + source.filter() + " AND " + source.keyColumn() + " IN (" + keys + ")";
    }

    /** Splits a row's concatenated bytes into its pieces. A row that compaction has shortened yields nothing. */
    private static void split(byte[] joined, List<Piece> pieces, Map<ContentRange, byte[]> contents) {
        if (joined.length == pieces.stream().mapToInt(Piece::length).sum()) {
            int at = 0;
            for (Piece piece : pieces) {
                contents.put(piece.range(), Arrays.copyOfRange(joined, at, at + piece.length()));
                at += piece.length();
            }
        }
    }
}
