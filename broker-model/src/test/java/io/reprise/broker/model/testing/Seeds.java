package io.reprise.broker.model.testing;

import java.util.concurrent.ThreadLocalRandom;

/** The seed of all randomized tests, from the system property {@value #PROPERTY}: a number (default 1) or "random". */
public final class Seeds {
    public static final String PROPERTY = "reprise.seed";

    private static final long RANDOM_SEED = ThreadLocalRandom.current().nextInt(1, 1 << 30);

    private Seeds() {}

    /** Returns the seed, which is constant within a JVM, and prints the option that reproduces it. */
    public static long seed() {
        long seed = parse(System.getProperty(PROPERTY, "1"));
        // Not System.out, which a child JVM uses to communicate with its test.
        System.err.println("Random seed: -D" + PROPERTY + "=" + seed);
        return seed;
    }

    private static long parse(String setting) {
        try {
            return setting.equals("random") ? RANDOM_SEED : Long.parseLong(setting);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(PROPERTY + " must be a number or 'random', but is '" + setting + "'", e);
        }
    }
}
