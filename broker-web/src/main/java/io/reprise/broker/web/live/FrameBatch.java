package io.reprise.broker.web.live;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The frames that are waiting for a connection, to be written with one call. It never waits for more.
 *
 * @param isFull whether more frames may be waiting, for which no signal will come
 */
record FrameBatch(List<byte[]> frames, int sizeBytes, boolean isFull) {
    /** The last frame may exceed this. A connection yields its thread to others after each batch. */
    private static final int MAX_BYTES = 16 << 10;

    /** Takes frames until the source returns null or the batch is full. */
    static FrameBatch take(Supplier<byte @Nullable []> source) {
        List<byte[]> frames = new ArrayList<>(2);
        int sizeBytes = 0;
        while (sizeBytes < MAX_BYTES) {
            byte[] frame = source.get();
            if (frame == null) {
                return new FrameBatch(frames, sizeBytes, false);
            }
            frames.add(frame);
            sizeBytes += frame.length;
        }
        return new FrameBatch(frames, sizeBytes, true);
    }

    boolean isEmpty() {
        return frames.isEmpty();
    }

    byte[] joined() {
        if (frames.size() == 1) {
            return frames.get(0);
        }
        ByteBuffer joined = ByteBuffer.allocate(sizeBytes);
        frames.forEach(joined::put);
        return joined.array();
    }
}
