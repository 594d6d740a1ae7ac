package io.reprise.broker.it.junit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Measures the start of a test after one that left 100 messages, a queue of its own and entries in the replay log. */
final class CleanStartTimes {
    private static final int ROUNDS = 30;

    private CleanStartTimes() {}

    static Duration slowest(TestBroker broker, Runnable beginTest) {
        List<Duration> times = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            broker.createQueue("extra", "news");
            for (int message = 0; message < 100; message++) {
                broker.publish("news", "message " + message);
            }
            long startNanos = System.nanoTime();
            beginTest.run();
            times.add(Duration.ofNanos(System.nanoTime() - startNanos));
        }
        Collections.sort(times);
        System.out.printf(
                "Clean start: median %d ms, slowest %d ms%n",
                times.get(ROUNDS / 2).toMillis(), times.get(ROUNDS - 1).toMillis());
        return times.get(ROUNDS - 1);
    }
}
