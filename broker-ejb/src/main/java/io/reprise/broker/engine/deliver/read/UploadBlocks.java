package io.reprise.broker.engine.deliver.read;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.store.VpnStore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads uploads (message bodies stored in separate rows, ahead of their commit) block by block through a bounded cache.
 * The messages of a large transaction are adjacent in one upload and are delivered in sequence, so one statement per
 * message would limit the delivery rate. Thread-safe; a cache miss blocks on the database.
 */
final class UploadBlocks {
    /** Divides the size of an upload's chunk, so that a block lies within one row. */
    static final int BLOCK_BYTES = 256 << 10;

    /** Messages of at least this size bypass the cache, because they would fill most of a block. */
    private static final int DIRECT_READ_BYTES = BLOCK_BYTES / 2;

    /** This many single reads cost as much as reading the whole block. */
    private static final int SINGLE_READS = BLOCK_BYTES / ReadAhead.STATEMENT_BYTES - 1;

    private final Cache<Key, AtomicLong> reads =
            Caffeine.newBuilder().maximumSize(4_096).executor(Runnable::run).build();
    private final VpnStore store;
    private final Cache<Key, byte[]> cache;
    private final SingleFlight<Key, byte @Nullable []> loads = new SingleFlight<>();

    private final CacheMemoryUsage charge = new CacheMemoryUsage(this::sizeBytes, this::shrinkTo);

    private record Key(UploadRef upload, int blockNo) {}

    UploadBlocks(VpnStore store, long cacheBytes) {
        this.store = store;
        this.cache = Caffeine.newBuilder()
                .maximumWeight(cacheBytes)
                .weigher((Key key, byte[] block) -> block.length)
                .executor(Runnable::run)
                .build();
    }

    /** Reads a range of an upload. Returns fewer bytes, or null, if the upload does not contain it. */
    byte @Nullable [] read(UploadRef upload, int offset, int length) {
        if (length >= DIRECT_READ_BYTES || isSparse(new Key(upload, offset / BLOCK_BYTES))) {
            return store.readUpload(upload, offset, length);
        }
        byte[] result = new byte[length];
        int copied = 0;
        while (copied < length) {
            int position = offset + copied;
            byte[] block = block(new Key(upload, position / BLOCK_BYTES));
            int from = position % BLOCK_BYTES;
            if (block == null || block.length <= from) {
                return null;
            }
            int count = Math.min(length - copied, block.length - from);
            System.arraycopy(block, from, result, copied, count);
            copied += count;
        }
        return result;
    }

    CacheMemoryUsage charge() {
        return charge;
    }

    void clear() {
        loads.awaitRunning();
        cache.invalidateAll();
        charge.clear();
    }

    private long sizeBytes() {
        return cache.policy().eviction().orElseThrow().weightedSize().orElseThrow();
    }

    private void shrinkTo(long limitBytes) {
        cache.invalidateAll(cache.policy()
                .eviction()
                .orElseThrow()
                .coldestWeighted(Math.max(0, sizeBytes() - limitBytes))
                .keySet());
    }

    /** Counts a read, and returns whether this block and the previous one are used too little to be read whole. */
    private boolean isSparse(Key key) {
        if (reads.get(key, first -> new AtomicLong()).incrementAndGet() > SINGLE_READS
                || cache.getIfPresent(key) != null) {
            return false;
        }
        AtomicLong previous = reads.getIfPresent(new Key(key.upload(), key.blockNo() - 1));
        return previous == null || previous.get() <= SINGLE_READS;
    }

    private byte @Nullable [] block(Key key) {
        byte[] cached = cache.getIfPresent(key);
        return cached != null ? cached : loads.load(key, () -> loadBlock(key));
    }

    private byte @Nullable [] loadBlock(Key key) {
        byte[] block = store.readUpload(key.upload(), key.blockNo() * BLOCK_BYTES, BLOCK_BYTES);
        if (block != null) {
            cache.put(key, block);
            charge.grown();
        }
        return block;
    }
}
