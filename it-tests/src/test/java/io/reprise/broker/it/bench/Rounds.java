package io.reprise.broker.it.bench;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Repeats a round of measurements. The first ones are discarded, until the server's JIT compiler is nearly idle for a
 * whole round: on two cores it takes minutes to compile the brokers, and takes their CPU meanwhile.
 */
record Rounds(List<BenchServer> servers, BenchOptions options) {
    /** The number of a round that is discarded. */
    static final int WARM_UP = 0;

    private static final double WARM_PERCENT = 10;

    Rounds(BenchServer server, BenchOptions options) {
        this(List.of(server), options);
    }

    interface Round {
        void run(int number) throws Exception;
    }

    void run(Round round) throws Exception {
        double compiling = 100;
        for (int i = 0;
                i < options.warmUpRounds() && (compiling > WARM_PERCENT || i < JournalTrials.DECIDING_PASSES);
                i++) {
            compiling = run(round, WARM_UP);
        }
        for (int number = 1; number <= options.rounds(); number++) {
            run(round, number);
        }
    }

    /** Returns the percentage of the round during which the JIT compiler was at work. */
    private double run(Round round, int number) throws Exception {
        long startNanos = System.nanoTime();
        Duration before = compilationTime();
        round.run(number);
        long nanos = System.nanoTime() - startNanos;
        double compiling = 100.0 * compilationTime().minus(before).toNanos() / nanos;
        System.out.printf(
                Locale.ROOT,
                "round %d took %.0f s; the JIT compiler ran for %.0f %%%n",
                number,
                nanos / 1e9,
                compiling);
        return compiling;
    }

    private Duration compilationTime() {
        return servers.stream().map(BenchServer::compilationTime).reduce(Duration.ZERO, Duration::plus);
    }
}
