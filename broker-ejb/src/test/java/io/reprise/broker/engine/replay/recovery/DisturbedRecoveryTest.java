package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports, dumps and idle consumers during a recovery. */
class DisturbedRecoveryTest extends RecoveryFixture {

    @Test
    void anImportNeitherResumesDeliveryNorChangesWhatIsRedone() {
        process("a", "b");
        publish("q", "waiting");
        long id = stop("p");

        importQueue("'egressEnabled':true,'accessType':'non-exclusive','selector':'n = 1'");
        assertThat(receive(session("q"), Duration.ZERO)).isNull();
        recoveries().redo(id, RecoveryOptions.DROP_SENDS);
        assertThat(redo(1)).containsExactly("a");
        importQueue("'egressEnabled':true,'accessType':'non-exclusive','respectMsgPriorityEnabled':true");

        assertThat(redo(2)).containsExactly("b", "waiting");
        await(id, RecoveryState.COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saysThatAnImportHasDisabledDelivery(boolean parallel) {
        process("a");
        long id = recover(parallel ? PARALLEL : RecoveryOptions.DROP_SENDS);

        importQueue("'egressEnabled':false");

        soon().untilAsserted(() -> assertThat(recoveries().get(id).reason()).contains("egressEnabled=false"));
        importQueue("'egressEnabled':true");
        assertThat(redo(1)).containsExactly("a");
        await(id, RecoveryState.COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneWhoseQueueWasPrunedAndCreatedAgainIsCancelledOrReplaced(boolean replaced) {
        RecoveryRequest request =
                new RecoveryRequest("p", EndpointNames.ofQueues("q"), new RecoveryOptions(false, false, true, 0));
        long id = recoveries().begin(request).id();
        assertThat(broker.broker()
                        .definitions()
                        .importDocument(DefinitionTexts.ofDefault(""), DefinitionTexts.PRUNE_MESSAGES)
                        .problems())
                .singleElement()
                .asString()
                .contains("Cannot delete replay log 'log' during recovery 1");
        String onlyTheLog =
                ",'replayLogs':[{'replayLogName':'log','ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':1000}]";
        broker.broker()
                .definitions()
                .importDocument(DefinitionTexts.ofDefault(onlyTheLog), DefinitionTexts.PRUNE_MESSAGES);
        importQueue("'egressEnabled':true");
        String reason = await(id, RecoveryState.FAILED).reason();

        if (replaced) {
            recoveries().begin(request);
        } else {
            recoveries().cancel(id);
        }

        assertThat(recoveries().get(id).state()).isEqualTo(RecoveryState.CANCELLED);
        assertThat(reason).contains("was deleted", "Cancel");
    }

    @Test
    void aDumpThatBeganBeforeItGetsNoPointDuringOrAfterIt() {
        BackupPosition dump = snapshot();
        RestorePointRequest nightly = RestorePointRequest.named("nightly").of(BOTH);
        long id = stop("p");

        assertThatThrownBy(() -> points().createForBackup(nightly, dump)).hasMessageContaining("during recovery 1");
        await(recoveries().redo(id, RecoveryOptions.DROP_SENDS).id(), RecoveryState.COMPLETE);
        broker.reopen(VPN);

        assertThatThrownBy(() -> points().createForBackup(nightly, dump)).hasMessageContaining("during recovery 1");
        assertThat(points().createForBackup(nightly, snapshot()).covered()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saysThatABoundConsumerDoesNotAskForTheNextMessage(boolean parallel) {
        process("a");
        long id = recover(parallel ? PARALLEL : RecoveryOptions.DROP_SENDS);
        session("q");

        soon().untilAsserted(() -> {
            clock.advance(Duration.ofSeconds(1));
            assertThat(recoveries().get(id).reason()).contains("queue 'q'", "no consumer asks");
        });
    }

    private void importQueue(String attributes) {
        broker.broker()
                .definitions()
                .importDocument(
                        DefinitionTexts.ofDefault(",'queues':[{'queueName':'q'," + attributes + "}]"),
                        DefinitionTexts.REPLACE);
    }
}
