package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Streams a message through brokers whose heap is smaller than the message, and kills one during an upload. */
@Tag("system")
class LargeMessageIT {
    private static final int HEAP_MB = 128;
    private static final int LARGE_BYTES = 200_000_000;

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

    private JavaProcess start(String command) throws IOException {
        return HeapLimitedProcess.start(HEAP_MB, LargeMessageProcess.class, command, database, LARGE_BYTES);
    }

    private int uploads() throws SQLException {
        return database.column("SELECT upload FROM body_chunk WHERE chunk_no = 0")
                .size();
    }
}
