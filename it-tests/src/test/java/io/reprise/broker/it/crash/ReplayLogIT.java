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
    private static final long MAX_START_MICROS = 100_000;

    private final int count = Campaign.replayLogMessages();

    @Test
    void replayStartsAtAnyPositionAndDeliversWholeLogInOrderThenLive() throws Exception {
        TestSchema database = TestSchema.create();
        run("fill", database);

        List<String> output = run("replay", database);

        if (Campaign.assertsTimes()) {
            assertThat(HeapLimitedProcess.metric(output, ReplayLogProcess.TIME_START_MEDIAN_MICROS))
                    .as("microseconds to start from a time")
                    .isLessThan(MAX_START_MICROS);
            assertThat(HeapLimitedProcess.metric(output, ReplayLogProcess.ID_START_MEDIAN_MICROS))
                    .as("microseconds to start after a message")
                    .isLessThan(MAX_START_MICROS);
        }
        Campaign.recordResult("replay of a log of " + count + ", " + HEAP_MB + " MB of heap", 1, "", outcome(output));
    }

    private static String outcome(List<String> output) {
        return String.format(
                "opened in %d ms; started from a time in %s ms, after a message in %s ms (median and most of 20);"
                        + " replayed to one Dups-ok session, in order, %d/s, then live",
                HeapLimitedProcess.metric(output, ReplayLogProcess.OPEN_MILLIS),
                millis(output, ReplayLogProcess.TIME_START_MEDIAN_MICROS, ReplayLogProcess.TIME_START_MAX_MICROS),
                millis(output, ReplayLogProcess.ID_START_MEDIAN_MICROS, ReplayLogProcess.ID_START_MAX_MICROS),
                HeapLimitedProcess.metric(output, ReplayLogProcess.REPLAYED));
    }

    private static String millis(List<String> output, String median, String max) {
        return String.format(
                "%.1f and %.1f",
                HeapLimitedProcess.metric(output, median) / 1e3, HeapLimitedProcess.metric(output, max) / 1e3);
    }

    private List<String> run(String command, TestSchema database) throws Exception {
        return HeapLimitedProcess.run(
                HeapLimitedProcess.start(HEAP_MB, ReplayLogProcess.class, command, database, count));
    }
}
