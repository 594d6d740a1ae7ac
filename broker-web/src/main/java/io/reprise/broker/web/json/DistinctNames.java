package io.reprise.broker.web.json;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds a repeated name in one JSON object, with eight bytes for each name. Two names with the same 64-bit hash count as repeated, which
 * only makes the caller fall back to Base64. Not thread-safe.
 */
final class DistinctNames {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final LongStream.Builder hashes = LongStream.builder();

    void add(String name) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * FNV_PRIME;
        }
        hashes.add(hash);
    }

    /** May be called once, after the last name. */
    boolean hasRepetition() {
        long[] sorted = hashes.build().toArray();
        Arrays.sort(sorted);
        return IntStream.range(1, sorted.length).anyMatch(i -> sorted[i] == sorted[i - 1]);
    }
}
