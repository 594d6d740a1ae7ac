package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a large backlog in a heap of 512 MB. One broker is killed with the backlog, and the next one recovers it. */
@Tag("system")
@Tag("bench")
class BacklogIT {

    private static final int HEAP_MB = 512;
    private static final long MAX_OPEN_MILLIS = 10_000;

    private static TestSchema database;
    private final int count = Campaign.backlog();

    @BeforeAll
    static void createSchema() {
        database = TestSchema.create();
    }

    @BeforeEach
    void fillAndKill() throws Exception {
        try (JavaProcess filler = start("fill")) {
            filler.awaitLine(BacklogProcess.FILLED);
        }
    }

    @Test
    void oneDupsOkSessionDrainsRecoveredBacklogInOrder() throws Exception {
        drain("drainInOrder", "by one Dups-ok session, in order");
    }

    @Test
    void transactedSessionsReceiveEachRecoveredMessageOnce() throws Exception {
        drain("drainTransacted", "by 8 transacted sessions, each message once");
    }

    private void drain(String command, String description) throws Exception {
        List<String> output = HeapLimitedProcess.run(start(command));

        long openMillis = HeapLimitedProcess.metric(output, BacklogProcess.OPEN_MILLIS);
        if (Campaign.assertsTimes()) {
            assertThat(openMillis)
                    .as("milliseconds to open %d messages after a kill", count)
                    .isLessThan(MAX_OPEN_MILLIS);
        }
        Campaign.recordResult(
                "backlog of " + count + ", " + HEAP_MB + " MB of heap",
                1,
                "",
                "opened after a kill in " + openMillis + " ms, drained " + description + ", "
                        + HeapLimitedProcess.metric(output, BacklogProcess.DRAINED) + "/s");
    }

    private JavaProcess start(String command) throws IOException {
        return HeapLimitedProcess.start(HEAP_MB, BacklogProcess.class, command, database, count);
    }
}
