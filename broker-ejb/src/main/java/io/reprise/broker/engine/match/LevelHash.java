package io.reprise.broker.engine.match;

import java.util.concurrent.ThreadLocalRandom;

/**
 * An incremental string hash, so that every prefix of a topic level can be looked up in one pass. The multiplier is
 * random for each start, so that an attacker cannot choose level names that collide. Match results never depend on it.
 * Stateless.
 */
final class LevelHash {
    static final int EMPTY = 0;

    private static final int MULTIPLIER = ThreadLocalRandom.current().nextInt(1 << 16, 1 << 30) | 1;

    private LevelHash() {}

    /** Extends a hash by one character. */
    static int next(int hash, char c) {
        return hash * MULTIPLIER + c;
    }

    static int of(String text, int from, int to) {
        int hash = EMPTY;
        for (int i = from; i < to; i++) {
            hash = next(hash, text.charAt(i));
        }
        return hash;
    }

    /** Mixes the bits, because the hashes of similar strings differ only in the low bits. */
    static int spread(int hash) {
        int mixed = (hash ^ hash >>> 16) * 0x7feb352d;
        return mixed ^ mixed >>> 15;
    }
}
