package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends more through brokers than their heap holds: as one stream, with a kill during an upload, and as many large messages. */
@Tag("system")
class LargeMessageIT {
    private static final int HEAP_MB = 128;
    private static final int LARGE_BYTES = 200_000_000;

    /** Holds the budget, and the copies of its message that each sender has during a send. */
    private static final int SENDERS_HEAP_MB = 256;

    private static final int MESSAGES_PER_SENDER = 12;

    private final TestSchema database = TestSchema.create();

    @Test
    void aKillKeepsCommittedAndPreparedStreamsAndLeavesNoChunks() throws Exception {
        try (JavaProcess sender = start("send")) {
            sender.awaitLine(LargeMessageProcess.STALLED);
        }
        assertThat(uploads()).isEqualTo(3);

        try (JavaProcess receiver = start("receive")) {
            assertThat(receiver.awaitLine(LargeMessageProcess.RECEIVED))
                    .endsWith(LARGE_BYTES + " bytes, " + LargeMessageProcess.SMALL_BYTES + " bytes");
            await().atMost(Duration.ofMinutes(2)).until(() -> uploads() == 0);
        }
    }

    @Test
    void manySendersOfOneMegabyteStayWithinTheMemoryBudget() throws Exception {
        List<String> output = HeapLimitedProcess.run(HeapLimitedProcess.start(
                SENDERS_HEAP_MB, ManySendersProcess.class, "send", database, MESSAGES_PER_SENDER));

        long growthBytes = HeapLimitedProcess.metric(output, ManySendersProcess.HEAP_GROWTH_BYTES);
        System.out.println("The heap grew by " + growthBytes + " bytes");
        assertThat(growthBytes).isLessThan((long) ManySendersProcess.BUDGET_MIB << 20);
        assertThat(HeapLimitedProcess.metric(output, ManySendersProcess.INTACT))
                .isEqualTo(ManySendersProcess.SENDERS * MESSAGES_PER_SENDER);
    }

    private JavaProcess start(String command) throws IOException {
        return HeapLimitedProcess.start(HEAP_MB, LargeMessageProcess.class, command, database, LARGE_BYTES);
    }

    private int uploads() throws SQLException {
        return database.column("SELECT upload FROM body_chunk WHERE chunk_no = 0")
                .size();
    }
}
