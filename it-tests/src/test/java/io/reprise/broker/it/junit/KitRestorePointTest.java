package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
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

    @RepeatedTest(2)
    void recoversAndCleansUpAfterAFailedRestore() {
        broker.createRestorePoint("backup");
        broker.sendToQueue("orders", "lost");
        assertThat(poll()).isEqualTo("lost");
        CountDownLatch restored = new CountDownLatch(1);

        CompletableFuture<Void> recovery = CompletableFuture.runAsync(
                () -> broker.recoverKeepingSends("backup", List.of("orders"), restored::countDown));

        Awaitility.await()
                .pollInSameThread()
                .ignoreExceptions()
                .until(() -> restored.getCount() == 0 && "lost".equals(poll()));
        recovery.join();
        assertThatThrownBy(() -> broker.recover("backup", List.of("orders"), () -> {
                    throw new IllegalStateException("no backup");
                }))
                .hasMessage("no backup");
    }
}
