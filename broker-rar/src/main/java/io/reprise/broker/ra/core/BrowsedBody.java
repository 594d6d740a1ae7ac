package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.ra.jms.message.BodyFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A browser's copy of a streamed body. A consumer may take the message at any time, which deletes the stored body, and the protocol cannot
 * withdraw half a message. Its methods block, and run one at a time on worker threads.
 */
final class BrowsedBody {
    /** Bounds the copies of one server. It allows two of the largest messages. */
    static final int MAX_CHUNKS = 4096;

    final StoredMessage message;
    private final LargeBody body;
    private final InputStream source;
    private final Semaphore space;
    private @Nullable BodyFile file;
    private int reservedChunks;

    /** @param space the server's remaining share of {@link #MAX_CHUNKS} */
    BrowsedBody(StoredMessage message, Semaphore space) {
        this.message = message;
        this.space = space;
        body = Objects.requireNonNull(message.message().largeBody());
        source = body.open();
        int chunks = body.length() / LargeBody.CHUNK_BYTES + 1;
        reservedChunks = space.tryAcquire(chunks) ? chunks : 0;
    }

    /** Copies one chunk, and returns whether the message can be sent. Without disk space it is sent from the database. */
    boolean copyChunk() {
        if (reservedChunks == 0) {
            return true;
        }
        try {
            file = file == null ? BodyFile.create() : file;
            if (file.appendChunk(source)) {
                return false;
            }
            body.useCopy(file);
        } catch (BrokerException e) {
            close();
            if (!(e.getCause() instanceof IOException)) {
                throw e;
            }
        }
        return true;
    }

    void close() {
        space.release(reservedChunks);
        reservedChunks = 0;
        if (file != null) {
            file.close();
        }
    }
}
