package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.LargeBody;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;

/**
 * A copy of a large body in an unlinked temporary file. The JDK closes the file once the message has been
 * garbage-collected, and a crash leaves nothing behind. Thread-safe.
 */
public final class BodyFile implements LargeBody.Store {
    /** Not a channel, which an interrupt of the application's thread would close. */
    private final RandomAccessFile file;

    private BodyFile(RandomAccessFile file) {
        this.file = file;
    }

    /** Creates an empty copy, to be filled by {@link #appendChunk}. */
    public static BodyFile create() {
        try {
            return new BodyFile(createUnlinked());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    static BodyFile copyOf(LargeBody body) {
        BodyFile copy = create();
        try {
            InputStream in = body.open();
            boolean more = true;
            while (more) {
                more = copy.appendChunk(in);
            }
            return copy;
        } catch (RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    /** Copies the next chunk of a body, and returns whether there may be more. */
    public boolean appendChunk(InputStream body) {
        try {
            byte[] chunk = body.readNBytes(LargeBody.CHUNK_BYTES);
            synchronized (this) {
                file.write(chunk);
            }
            return chunk.length == LargeBody.CHUNK_BYTES;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Frees the disk space without waiting for the garbage collector. */
    public synchronized void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static RandomAccessFile createUnlinked() throws IOException {
        File path = Files.createTempFile("reprise-body-", null).toFile();
        try {
            return new RandomAccessFile(path, "rw");
        } finally {
            if (!path.delete()) {
                path.deleteOnExit();
            }
        }
    }

    @Override
    public synchronized byte[] read(LargeBody.Id id, int chunkNo) {
        try {
            long offset = (long) chunkNo * LargeBody.CHUNK_BYTES;
            byte[] chunk = new byte[(int) Math.min(LargeBody.CHUNK_BYTES, file.length() - offset)];
            file.seek(offset);
            file.readFully(chunk);
            return chunk;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** A received body is never discarded. */
    @Override
    public void discard(LargeBody.Id id) {}

    private static BrokerException failure(IOException cause) {
        return new BrokerException(
                ErrorCode.INTERNAL_ERROR, "Cannot keep a large message in a file in java.io.tmpdir: " + cause, cause);
    }
}
