package io.reprise.broker.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import org.junit.jupiter.api.Test;

/** The tests for a database of schema V24 or later. */
abstract class SchemaV24Checks extends SchemaV22Checks {
    SchemaV24Checks(String vpnName) {
        super(vpnName);
    }

    @Test
    void redoesTheStoppedRecoveryInTheOrderOfConsumption() {
        assertThat(recovery("stopped").state()).isEqualTo(RecoveryState.STOPPED);

        replay.recoveries(caller()).redo(recovery("stopped").id(), RecoveryOptions.DROP_SENDS);

        assertRedoes("stopped", "b1", "a1", "b2", "a2");
    }

    @Test
    void completesTheRunningRedo() {
        assertRedoes("redoing", "a1", "b2", "a2");
    }

    @Test
    void listsTheCancelledRecovery() {
        assertThat(recovery("cancelled").state()).isEqualTo(RecoveryState.CANCELLED);
    }

    @Test
    void keepsTheBeanPaused() {
        try (ConsumerFlow flow = SchemaV24Data.bindBean(spi(), vpn.name())) {
            assertThat(SchemaV24Data.probing(flow).pause().orElseThrow().cause())
                    .contains("the mail server is down");
        }
    }

    @Test
    void keepsTheSubscribersText() {
        assertThat(spi().routing().transfers(vpn.name()).backlogs())
                .map(EndpointBacklog::subscriber)
                .containsOnlyOnce(SchemaV24Data.SUBSCRIBER);
    }

    @Test
    void keepsHalfAnEmoji() {
        assertThat(drain("emoji", 1).get(0).message().properties()).containsEntry("cut", SchemaV24Data.HALF_AN_EMOJI);
    }

    /** A message's text begins with the letter of its queue. The recovery must drop the repeated receipts. */
    private void assertRedoes(String point, String... texts) {
        for (String expected : texts) {
            try (ConsumerFlow flow = bind(point + "-" + expected.charAt(0))) {
                Delivery delivery = SampleData.next(flow.openSession());
                assertThat(text(delivery.message())).isEqualTo(expected);
                vpn.commit(SchemaV24Data.withReceipt(point, delivery)).orThrow();
            }
        }
        await().untilAsserted(() -> assertThat(recovery(point))
                .returns(RecoveryState.COMPLETE, RecoveryStatus::state)
                .returns(4L, RecoveryStatus::redoneMsgs));
        assertThat(statistics(point + "-receipts").spooledMsgCount()).isEqualTo(4);
    }

    RecoveryStatus recovery(String point) {
        return replay.recoveries(caller()).list().stream()
                .filter(status -> status.request().restorePoint().equals(point))
                .findFirst()
                .orElseThrow();
    }
}
