package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.RepeatedTest;

class KitRestorePointTest extends KitFixture {
    @RepeatedTest(2)
    void replaysWhatWasConsumedAfterTheBackupAndForgetsThePoint() {
        assertThatThrownBy(() -> broker.replayFromRestorePoint("orders", "backup"))
                .hasMessageContaining("does not exist");
        broker.sendToQueue("orders", "saved");
        broker.sendToQueue("orders", "lost");
        assertThat(poll()).isEqualTo("saved");
        broker.createRestorePoint("backup", () -> assertThat(poll()).isNull());
        assertThat(poll()).isEqualTo("lost");
        broker.assertNothingLeft();

        broker.replayFromRestorePoint("orders", "backup");

        receiveInTransaction("lost").commit();
        broker.assertNothingLeft();
    }
}
