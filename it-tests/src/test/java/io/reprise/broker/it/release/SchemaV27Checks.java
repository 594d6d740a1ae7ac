package io.reprise.broker.it.release;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import org.junit.jupiter.api.Test;

/** The tests for a database of schema V27 or later. */
abstract class SchemaV27Checks extends SchemaV24Checks {
    SchemaV27Checks(String vpnName) {
        super(vpnName);
    }

    @Test
    void keepsTheFindingOfARecovery() {
        assertEnds("differed", RecoveryState.INCOMPLETE, 1);
    }

    @Test
    void findsThatARunningRedoOmitsASend() {
        drain("comparing", 1);

        assertEnds("comparing", RecoveryState.INCOMPLETE, 1);
    }

    @Test
    void completesTheRedoInBatches() {
        assertThat(recovery("batched").request().options()).isEqualTo(SchemaV27Data.BATCHES);

        try (ConsumerFlow flow = bind("batched")) {
            vpn.commit(SchemaV24Data.withReceipt("batched", SampleData.next(flow.openSession())))
                    .orThrow();
        }

        assertEnds("batched", RecoveryState.COMPLETE, 0);
    }

    @Test
    void missesTheBackupFileThatThePointNames() {
        Recoveries recoveries = replay.recoveries(caller());
        long id = recoveries
                .begin(new RecoveryRequest(
                        "identified", EndpointNames.ofQueues("identified"), RecoveryOptions.KEEP_SENDS))
                .id();
        await().until(() -> recoveries.get(id).state() == RecoveryState.STOPPED);

        assertThat(recoveries.redo(id, RecoveryOptions.KEEP_SENDS).risks())
                .filteredOn(risk -> risk.kind() == RecoveryRisk.Kind.UNVERIFIED_BACKUP)
                .map(RecoveryRisk::subject)
                .containsExactly("shop");
    }

    @Test
    void keepsTheSettingsOfLevelFour() {
        assertThat(administration.vpn().settings().toMap())
                .containsEntry("closed", true)
                .containsEntry("defaultMaxRedelivery", 9L);
        assertThat(administration
                        .endpoint(QUEUE, "in-order")
                        .orElseThrow()
                        .settings()
                        .toMap())
                .containsEntry("redeliveryDelayOrderEnabled", true);
    }

    private void assertEnds(String point, RecoveryState state, long differing) {
        await().untilAsserted(() -> assertThat(recovery(point))
                .returns(state, RecoveryStatus::state)
                .returns(1L, RecoveryStatus::redoneMsgs)
                .returns(differing, RecoveryStatus::differingTransactions));
    }
}
