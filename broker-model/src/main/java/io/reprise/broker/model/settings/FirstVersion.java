package io.reprise.broker.model.settings;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Generates the initial version of a configuration object; each change then adds one. The value is random, so that a
 * recreated object does not repeat its predecessor's versions. A conditional update based on the old object therefore
 * cannot change the new one. Thread-safe.
 */
public final class FirstVersion {
    /** Far larger than any number of changes, and still exact as a JSON number. */
    private static final long UPPER_BOUND = 1L << 52;

    private FirstVersion() {}

    public static long next() {
        return ThreadLocalRandom.current().nextLong(1, UPPER_BOUND);
    }
}
