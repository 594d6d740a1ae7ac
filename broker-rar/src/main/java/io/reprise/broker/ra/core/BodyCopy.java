package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.ra.jms.message.BodyFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a streamed body, made before its first byte is sent. The message may leave its queue at any time, which deletes the stored
 * body. The protocol cannot withdraw half a message, and the client would take a body that ends early for a whole one. The methods block,
 * and run one at a time on worker threads.
 */
final class BodyCopy {
    /** Bounds the copies of one server. It allows two of the largest messages. */
    static final int MAX_CHUNKS = 4096;

    private final LargeBody body;
    private final Semaphore space;
    private InputStream source;
    private @Nullable BodyFile file;
    private int reservedChunks;

    /** @param space the server's remaining share of {@link #MAX_CHUNKS} */
    BodyCopy(LargeBody body, Semaphore space) {
        this.body = body;
        this.space = space;
        source = body.open();
    }

    /** Copies one chunk, and returns whether the message can be sent. Without disk space it is sent from the database. */
    boolean copyChunk() {
        if (reservedChunks == 0 && !reserve()) {
            return true;
        }
        try {
            file = file == null ? BodyFile.create() : file;
            if (file.appendChunk(source)) {
                return false;
            }
            source = body.receivedFrom(file).open();
        } catch (BrokerException e) {
            close();
            if (!(e.getCause() instanceof IOException)) {
                throw e;
            }
            source = body.open();
        }
        return true;
    }

    private boolean reserve() {
        int chunks = body.length() / LargeBody.CHUNK_BYTES + 1;
        reservedChunks = space.tryAcquire(chunks) ? chunks : 0;
        return reservedChunks > 0;
    }

    /** Returns the next part to send, once {@link #copyChunk} has returned true. */
    byte[] readPart() {
        try {
            return source.readNBytes(LargeBody.CHUNK_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void close() {
        space.release(reservedChunks);
        reservedChunks = 0;
        if (file != null) {
            file.close();
        }
    }
}
