package io.reprise.broker.model.testing;

/** Sizes the random tests. A plain {@code mvn verify} runs a share of their seeds or inputs, and every profile with more tests runs all. */
public final class Samples {
    private static final long PERCENT = Long.getLong("test.sample.percent", 100);

    private Samples() {}

    /** Returns this build's share of a number of runs, rounded up. */
    public static int of(int all) {
        return Math.toIntExact((all * PERCENT + 99) / 100);
    }
}
