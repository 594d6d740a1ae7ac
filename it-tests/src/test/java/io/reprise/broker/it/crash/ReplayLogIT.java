package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.suite.TestSchema;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a large replay log in a heap of 256 MB. One broker fills it, and the next replays every message once and in
 * order.
 */
@Tag("system")
@Tag("bench")
class ReplayLogIT {

    private static final int HEAP_MB = 256;
    private static final long START_LIMIT_MICROS = 100_000;

    private final int count = Campaign.logged();

    @Test
    void startsAnywhereAndReplaysAllInOrderThenGoesOnLive() throws Exception {
        TestSchema database = TestSchema.create();
        run("fill", database);

        List<String> output = run("replay", database);

        if (Campaign.assertsTimes()) {
            assertThat(HeapProcess.figure(output, LogProcess.TIME_START_MEDIAN_MICROS))
                    .as("microseconds to start from a time")
                    .isLessThan(START_LIMIT_MICROS);
            assertThat(HeapProcess.figure(output, LogProcess.ID_START_MEDIAN_MICROS))
                    .as("microseconds to start after a message")
                    .isLessThan(START_LIMIT_MICROS);
        }
        Campaign.result("replay of a log of " + count + ", " + HEAP_MB + " MB of heap", 1, "", outcome(output));
    }

    private static String outcome(List<String> output) {
        return String.format(
                "opened in %d ms; started from a time in %s ms, after a message in %s ms (median and most of 20);"
                        + " replayed to one Dups-ok session, in order, %d/s, then live",
                HeapProcess.figure(output, LogProcess.OPEN_MILLIS),
                millis(output, LogProcess.TIME_START_MEDIAN_MICROS, LogProcess.TIME_START_MOST_MICROS),
                millis(output, LogProcess.ID_START_MEDIAN_MICROS, LogProcess.ID_START_MOST_MICROS),
                HeapProcess.figure(output, LogProcess.REPLAYED));
    }

    private static String millis(List<String> output, String median, String most) {
        return String.format(
                "%.1f and %.1f", HeapProcess.figure(output, median) / 1e3, HeapProcess.figure(output, most) / 1e3);
    }

    private List<String> run(String what, TestSchema database) throws Exception {
        return HeapProcess.run(HeapProcess.start(HEAP_MB, LogProcess.class, what, database, count));
    }
}
