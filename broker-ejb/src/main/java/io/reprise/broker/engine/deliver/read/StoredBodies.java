package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.message.LargeBody;

/** Reads large bodies from the database. It has no cache, because a consumer reads each chunk once. Thread-safe. */
record StoredBodies(VpnStore store) implements LargeBody.Store {
    @Override
    public byte[] read(LargeBody.Id id, int chunkNo) {
        try {
            byte[] chunk = store.readUpload(UploadRef.of(id), chunkNo * LargeBody.CHUNK_BYTES, LargeBody.CHUNK_BYTES);
            return chunk == null ? new byte[0] : chunk;
        } catch (StoreUnavailableException e) {
            throw e.readFailure("A message body");
        }
    }

    /** A stored body is deleted with its message. */
    @Override
    public void discard(LargeBody.Id id) {}
}
