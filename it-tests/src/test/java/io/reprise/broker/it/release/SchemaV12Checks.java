package io.reprise.broker.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;

/** The tests for a database of schema V12 or later. */
abstract class SchemaV12Checks extends ReleasedDataTest {
    SchemaV12Checks(String vpnName) {
        super(vpnName);
    }

    @Test
    void keepsTheSessionRecord() {
        assertThat(administration.sessionRecords().of(SampleData.SESSION))
                .containsOnlyKeys("key")
                .containsEntry("key", new byte[] {1, 2});
    }

    @Test
    void keepsTheHeuristicOutcome() {
        assertThat(administration.transactions().list())
                .filteredOn(branch -> branch.state() == TransactionState.HEURISTICALLY_ROLLED_BACK)
                .hasSize(1);
        assertThat(vpn.commitPrepared(SampleData.HEURISTIC_BRANCH))
                .extracting("code")
                .isEqualTo(ErrorCode.XA_HEURISTIC_ROLLBACK);
    }

    @Test
    void keepsTheFlagThatAConsumerMayHaveSeenAMessage() {
        try (ConsumerFlow flow = bind("doubted")) {
            NetworkReceivers connection = vpn.openRemoteConnection(ForkJoinPool.commonPool());
            assertThat(SampleData.nextRemote(connection, flow).doubted()).isTrue();
            connection.end(ConnectionEnd.CLOSED);
        }
    }
}
