package io.reprise.broker.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the options and estimates of a recovery, against a server that answers every unexpected request with 404. */
class RecoverCommandTest {

    @RegisterExtension
    private final MockBroker broker = new MockBroker().answerSemp("monitor/msgVpns/default/restorePoints/p", "{}");

    @Test
    void batchesCannotBeParallel() {
        assertThat(broker.run(2, "recover p --queue q --pause --yes --batch 2 --parallel"))
                .contains("only one of --batch and --parallel");
    }

    @Test
    void anEndpointMustRemain() {
        assertThat(broker.run(2, "recover p --queue q --without-queue q --dry-run"))
                .contains("leaves no endpoint to recover");
    }

    @Test
    void onlyAnApplicationsPointCanLeaveAQueueOut() {
        assertThat(broker.run(2, "restore-point create p --without-queue q")).contains("needs --application");
    }

    @Test
    void batchesNeedAFinalizedUpgrade() {
        broker.answerSemp("monitor/nodes", "[{'formatLevel':3}]");

        assertThat(broker.run(1, "recover p --queue q --pause --yes --batch 2"))
                .contains("--batch needs release 1.2", "upgrade finalize");
    }

    @Test
    void thePlanShowsTheEstimate() {
        broker.answerSemp("monitor/nodes", "[{'formatLevel':4}]");
        broker.answerSemp(
                "action/msgVpns/default/previewRecovery", "{'endpoints':[],'warnings':[],'estimatedTime':3725}");

        assertThat(broker.run(0, "recover p --queue q --dry-run --batch 2"))
                .contains("The redo will take about 1h 2m.");
    }

    @Test
    void theListShowsTheRemainingTimeOrElseTheReason() {
        broker.answerSemp(
                "action/msgVpns/default/recoveries",
                "[{'remainingTime':90},{'remainingTime':0,'reason':'No consumer.'}]");

        assertThat(broker.run(0, "recovery list")).containsSubsequence("About 1m 30s left.", "No consumer.");
    }
}
