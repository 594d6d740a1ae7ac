package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.store.BodyChunk;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.hibernate.StatelessSession;
import org.jspecify.annotations.Nullable;

/**
 * Stores large bodies as chunk rows, on the caller's thread and before the log entry (commit) that refers to them [LOG.md L4].
 * Each chunk is committed separately, so that it does not delay the commit thread. May be used from any thread.
 */
final class Uploads {
    /** All chunks of an upload but the last have this length. */
    static final int CHUNK_BYTES = LargeBody.CHUNK_BYTES;

    /** Bounds the time for which a deletion locks the owner's row, and the size of a Galera write set. */
    private static final int CHUNKS_PER_DELETE = 16;

    /** Most uploads have one chunk. With one fewer than the limit, the first transaction then shows that none is left. */
    private static final int UPLOADS_PER_DELETE = CHUNKS_PER_DELETE - 1;

    private final SessionRunner sessions;
    private final String vpn;
    private final long epoch;
    private final OwnerWrites writes;
    private final AtomicLong lastUpload = new AtomicLong();

    /** Uploads whose storing or deletion failed. Each deletion retries them. */
    private final Set<UploadRef> abandoned = ConcurrentHashMap.newKeySet();

    Uploads(SessionRunner sessions, OwnerWrites writes) {
        this.sessions = sessions;
        this.vpn = writes.vpn();
        this.epoch = writes.opening().epoch();
        this.writes = writes;
    }

    long newId() {
        return lastUpload.incrementAndGet();
    }

    /** The epoch check keeps a former owner from adding chunks after its successor has swept them. */
    void append(long upload, int chunkNo, byte[] chunk) {
        try {
            writes.inTransaction(session -> session.insert(new BodyChunk(vpn, epoch, upload, chunkNo, chunk)));
        } catch (FencedException lost) {
            throw new StoreUnavailableException(SqlFailure.text(lost), lost);
        }
    }

    long store(byte[] content) {
        long upload = newId();
        try {
            store(upload, content);
        } catch (RuntimeException e) {
            abandoned.add(new UploadRef(epoch, upload));
            throw e;
        }
        return upload;
    }

    private void store(long upload, byte[] content) {
        int chunks = Math.max(1, (content.length + CHUNK_BYTES - 1) / CHUNK_BYTES);
        boolean confirmed = sessions.call(session -> {
            for (int chunkNo = 0; chunkNo < chunks; chunkNo++) {
                session.insert(
                        new BodyChunk(vpn, epoch, upload, chunkNo, chunks == 1 ? content : chunk(content, chunkNo)));
            }
            return session.doReturningWork(connection -> writes.tryConfirmUpload(connection, upload, chunks));
        });
        if (!confirmed) {
            confirm(upload, chunks);
        }
    }

    private static byte[] chunk(byte[] content, int chunkNo) {
        int from = chunkNo * CHUNK_BYTES;
        return Arrays.copyOfRange(content, from, Math.min(content.length, from + CHUNK_BYTES));
    }

    /** Makes the chunks part of what the committer verifies after a reconnect, before it writes an entry for them [LOG.md L9]. */
    private void confirm(long upload, int chunks) {
        try {
            writes.inTransaction(session -> {
                long stored = session.createSelectionQuery(
                                "select count(*) from BodyChunk c where c.vpn = :vpn and c.epoch = :epoch and c.upload = :upload",
                                Long.class)
                        .setParameter("vpn", vpn)
                        .setParameter("epoch", epoch)
                        .setParameter("upload", upload)
                        .getSingleResult();
                if (stored != chunks) {
                    throw new FencedException("The database has lost part of a message body");
                }
            });
        } catch (FencedException lost) {
            throw new StoreUnavailableException(SqlFailure.text(lost), lost);
        }
    }

    /** Transfers only the requested range. The result is shorter if the upload ends within it. */
    byte @Nullable [] read(UploadRef upload, int offset, int length) {
        byte[] result = new byte[length];
        int bytesRead = 0;
        while (bytesRead < length) {
            int position = offset + bytesRead;
            byte[] piece = readChunkRange(upload, position / CHUNK_BYTES, position % CHUNK_BYTES, length - bytesRead);
            if (piece == null || piece.length == 0) {
                return bytesRead == 0 ? null : Arrays.copyOf(result, bytesRead);
            }
            System.arraycopy(piece, 0, result, bytesRead, piece.length);
            bytesRead += piece.length;
        }
        return result;
    }

    private byte @Nullable [] readChunkRange(UploadRef upload, int chunkNo, int offset, int maxBytes) {
        List<byte[]> found = sessions.readLog(
                "SELECT SUBSTRING(data, " + (offset + 1) + ", " + maxBytes
                        + ") FROM body_chunk WHERE vpn = ? AND epoch = " + upload.epoch() + " AND upload = "
                        + upload.upload() + " AND chunk_no = " + chunkNo,
                vpn,
                row -> row.getBytes(1));
        return found.isEmpty() ? null : found.get(0);
    }

    /** Measures only the last chunk, because the database reads a chunk to find its length. */
    long length(UploadRef upload) {
        return sessions.call(session -> session.createNativeQuery(
                                "SELECT chunk_no * " + CHUNK_BYTES + " + LENGTH(data) FROM body_chunk"
                                        + " WHERE vpn = :vpn AND epoch = :epoch AND upload = :upload"
                                        + " ORDER BY chunk_no DESC LIMIT 1",
                                Long.class)
                        .setParameter("vpn", vpn)
                        .setParameter("epoch", upload.epoch())
                        .setParameter("upload", upload.upload())
                        .uniqueResultOptional())
                .orElse(0L);
    }

    void delete(List<UploadRef> uploads) {
        abandoned.addAll(uploads);
        Map<Long, List<UploadRef>> byEpoch = abandoned.stream().collect(Collectors.groupingBy(UploadRef::epoch));
        byEpoch.values().forEach(all -> {
            for (int from = 0; from < all.size(); from += UPLOADS_PER_DELETE) {
                deleteTogether(all.subList(from, Math.min(all.size(), from + UPLOADS_PER_DELETE)));
            }
        });
    }

    int sweep(Set<UploadRef> referenced) {
        List<UploadRef> unreferenced = uploadsOfFormerOwners().stream()
                .filter(upload -> !referenced.contains(upload))
                .toList();
        delete(unreferenced);
        return unreferenced.size();
    }

    private List<UploadRef> uploadsOfFormerOwners() {
        return sessions.call(session -> session
                .createSelectionQuery(
                        "select distinct c.epoch, c.upload from BodyChunk c where c.vpn = :vpn and c.epoch < :epoch",
                        Object[].class)
                .setParameter("vpn", vpn)
                .setParameter("epoch", epoch)
                .getResultList()
                .stream()
                .map(row -> new UploadRef((long) row[0], (long) row[1]))
                .toList());
    }

    /** The uploads must be of one epoch. Another thread may have deleted some meanwhile. */
    private void deleteTogether(List<UploadRef> uploads) {
        List<Long> ids = uploads.stream()
                .filter(abandoned::contains)
                .map(UploadRef::upload)
                .toList();
        if (ids.isEmpty()) {
            return;
        }
        AtomicLong deleted = new AtomicLong();
        do {
            writes.inTransaction(session ->
                    deleted.set(deleteLastChunks(session, uploads.get(0).epoch(), ids)));
        } while (deleted.get() == CHUNKS_PER_DELETE);
        uploads.forEach(abandoned::remove);
    }

    private int deleteLastChunks(StatelessSession session, long ofEpoch, List<Long> ids) {
        return session.createNativeMutationQuery(
                        "DELETE FROM body_chunk WHERE vpn = :vpn AND epoch = :epoch AND upload IN (:ids)"
                                + " ORDER BY upload DESC, chunk_no DESC LIMIT " + CHUNKS_PER_DELETE)
                .setParameter("vpn", vpn)
                .setParameter("epoch", ofEpoch)
                .setParameterList("ids", ids)
                .executeUpdate();
    }
}
