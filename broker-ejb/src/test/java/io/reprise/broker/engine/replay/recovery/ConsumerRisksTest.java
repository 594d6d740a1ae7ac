package io.reprise.broker.engine.replay.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryRisk.Kind;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsumerRisksTest extends RecoveryFixture {
    private List<RecoveryRisk> planned(RecoveryOptions options) {
        return recoveries().preview(new RecoveryRequest("p", BOTH, options)).risks();
    }

    private void consumeAndSend(String text) {
        broker.vpn()
                .commit(WorkUnit.acknowledging(take("q", 1).get(0)).publish(TestVpn.message("out", text)))
                .orThrow();
        flows.forEach(ConsumerFlow::close);
    }

    @Test
    void concurrentSessionsWithoutATransactionAreNamedInThePlanAndTheResultAlsoWhenTheyHaveGone() {
        session("q");
        process("a", "b");
        assertThat(planned(RecoveryOptions.KEEP_SENDS))
                .singleElement()
                .extracting(RecoveryRisk::text)
                .asString()
                .contains("queue 'q' (now 'test')", "2 of 2");
        assertThat(planned(PARALLEL)).isEmpty();
        broker.reopen(VPN);

        long id = recover(RecoveryOptions.KEEP_SENDS);
        broker.reopen(VPN);
        redo(2);

        assertThat(await(id, RecoveryState.COMPLETE).risks())
                .singleElement()
                .returns(Kind.UNCONTROLLED_ORDER, RecoveryRisk::kind)
                .returns("q", RecoveryRisk::subject);
    }

    @Test
    void anHttpConsumerIsNamedAlsoWhenItHasGone() {
        publish("r", "a");
        try (ConsumerFlow flow = broker.bind(new BindRequest(EndpointKind.QUEUE, "r", "poller").asHttpConsumer())) {
            acknowledge(TestVpn.next(flow.openSession()));
        }
        broker.reopen(VPN);

        assertThat(planned(RecoveryOptions.KEEP_SENDS))
                .singleElement()
                .returns(Kind.NOT_RESTARTED, RecoveryRisk::kind)
                .returns("queue 'r'", RecoveryRisk::subject);
    }

    @Test
    void aSingleSessionKeepsItsOrderUntilAnotherEndpointHasWork() {
        process("a", "b");
        assertThat(planned(RecoveryOptions.KEEP_SENDS)).isEmpty();

        publish("r", "c");
        acknowledge(take("r", 1).get(0));

        assertThat(planned(RecoveryOptions.KEEP_SENDS))
                .extracting(RecoveryRisk::subject)
                .containsExactly("q", "r");
    }

    @Test
    void sendsAreAtRiskUnlessTheConsumerHasSentInItsTransaction() {
        process("a");
        assertThat(planned(RecoveryOptions.DROP_SENDS))
                .extracting(RecoveryRisk::kind)
                .containsExactly(Kind.UNCONTROLLED_SENDS);

        publish("q", "b");
        consumeAndSend("1");

        assertThat(planned(RecoveryOptions.DROP_SENDS)).isEmpty();
    }

    @Test
    void aRecoveryFromBeforeAnUpgradeCompletesAndTheNextNamesTheUncheckedWork() {
        startWithoutCheckpoints();
        publish("q", "a", "b");
        consumeAndSend("1");
        consumeAndSend("2");
        long id = recover(RecoveryOptions.DROP_SENDS);
        consumeAndSend("1");

        upgradeFrom(3);
        consumeAndSend("2");

        assertThat(await(id, RecoveryState.COMPLETE).redoneMsgs()).isEqualTo(2);
        assertThat(planned(RecoveryOptions.DROP_SENDS))
                .extracting(RecoveryRisk::kind)
                .containsExactly(Kind.UNCHECKED_WORK);
    }
}
