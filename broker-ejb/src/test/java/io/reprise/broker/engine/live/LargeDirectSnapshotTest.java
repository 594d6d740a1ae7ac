package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests large retained direct messages (snapshots). Their content is uploaded to separate rows before the log entry (one commit's
 * row) that retains them is written [LOG.md L3, L4].
 */
class LargeDirectSnapshotTest {
    private TestVpn vpn = TestVpn.start();

    @AfterEach
    void stop() {
        vpn.close();
    }

    @Test
    void largeSnapshotSurvivesARestartWithoutALargeEntry() {
        vpn.vpn.live().publish(direct("/small", 10));
        vpn.vpn.live().publish(direct("/large", 29_000_000));
        vpn.backgroundTasks.runAll();
        vpn.awaitCommitter();

        assertThat(vpn.rows().log())
                .allSatisfy(entry -> assertThat(entry.bodyBytes()).isLessThan(1 << 20));
        vpn = vpn.restarted();
        assertThat(sizeOf("/small")).isEqualTo(10);
        assertThat(sizeOf("/large")).isEqualTo(29_000_000);
    }

    @Test
    void uploadOfAReplacedSnapshotIsDeleted() {
        vpn.withoutHistory();
        vpn.vpn.live().publish(direct("/large", 1_000_000));
        vpn.backgroundTasks.runAll();
        vpn.awaitCommitter();
        vpn.vpn.live().publish(direct("/large", 2_000_000));
        vpn.backgroundTasks.runAll();
        for (int i = 0; i < 2_000; i++) {
            vpn.publish("/other", "x");
        }
        for (int i = 0; i < 20; i++) {
            vpn.backgroundTasks.runAll();
        }

        assertThat(vpn.script.uploads()).isEqualTo(1);
        assertThat(sizeOf("/large")).isEqualTo(2_000_000);
    }

    @Test
    void uploadIsDeletedIfItsEntryIsRejected() {
        vpn.vpn.live().publish(direct("/large", 1_000_000));
        vpn.rows().refuseNextAppend("disk full");
        vpn.backgroundTasks.runAll();
        vpn.awaitIdle();
        assertThat(vpn.script.uploads()).isZero();

        vpn.backgroundTasks.runAll();
        vpn.awaitCommitter();

        vpn = vpn.restarted();
        assertThat(sizeOf("/large")).isEqualTo(1_000_000);
        assertThat(vpn.script.uploads()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void snapshotsOfSeveralEntriesAreAllStored(boolean firstEntryIsRefused) {
        List<String> subjects = IntStream.range(0, 12).mapToObj(i -> "/s" + i).toList();
        subjects.forEach(subject -> vpn.vpn.live().publish(direct(subject, 200_000)));
        if (firstEntryIsRefused) {
            vpn.rows().refuseNextAppend("disk full");
        }

        vpn.backgroundTasks.runAll();
        vpn.awaitIdle();
        vpn = vpn.restarted();

        assertThat(subjects).map(this::sizeOf).containsOnly(200_000);
    }

    @Test
    void snapshotThatIsDeletedDuringItsUploadIsNotStored() {
        LiveStore.PreparedSnapshots prepared = vpn.liveStore()
                .prepare(List.of(new LiveStore.DirectSnapshot(
                        direct("/large", 1_000_000), SubjectPosition.NONE, 0, vpn.clock.millis(), 0)));
        assertThat(vpn.script.uploads()).isOne();

        prepared.store(snapshot -> false).await().orThrow();
        vpn.awaitIdle();

        assertThat(vpn.script.uploads()).isZero();
        assertThat(vpn.vpn.live().snapshot(TopicName.of("/large"))).isEmpty();
    }

    private int sizeOf(String subject) {
        return vpn.vpn
                .live()
                .snapshot(TopicName.of(subject))
                .map(message -> message.message().body().length)
                .orElse(-1);
    }

    private static Message direct(String subject, int bytes) {
        return Message.to(TopicName.of(subject))
                .deliveryMode(DeliveryMode.DIRECT)
                .retained(true)
                .bytes(new byte[bytes])
                .build();
    }
}
