package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how much a wildcard subscriber reads from the store, when the snapshots lie there in another order than their subjects. */
class SnapshotReadCostTest {
    private TestVpn vpn =
            TestVpn.start(settings -> settings.withCacheBytes(1 << 20)).withoutHistory();

    @AfterEach
    void stop() {
        vpn.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 20_000})
    void subscriberReadsLittleMoreThanTheContentAfterARestart(int subjects) {
        fill(subjects, 0);
        vpn = vpn.restarted();

        assertThat(bytesReadPerSnapshot(subjects)).isLessThan(300);
    }

    @Test
    void snapshotsThatCompactionHasMovedAreSearchedOnlyOnce() {
        fill(6_000, 2_000);
        vpn = vpn.restarted();
        long storedBytes = storedBytes();
        for (int i = 0; i < 30; i++) {
            vpn.clock.advance(Duration.ofMinutes(1));
            vpn.checkpointWholeLog();
            vpn.backgroundTasks.runAll();
        }
        assertThat(storedBytes()).isLessThan(storedBytes / 4);

        assertThat(bytesReadPerSnapshot(6_000)).isLessThan(600);
        assertThat(bytesReadPerSnapshot(6_000)).isLessThan(300);
    }

    private long storedBytes() {
        return vpn.rows().readHeads(0, vpn.lastCommitNo()).stream()
                .mapToLong(LogEntry::bodyBytes)
                .sum();
    }

    /** With {@code replacedBytes}, each snapshot follows a message of that size that is replaced at once. */
    private void fill(int subjects, int replacedBytes) {
        for (int from = 0; from < subjects; from += 100) {
            WorkUnit unit = new WorkUnit();
            for (int i = from; i < from + 100; i++) {
                String subject = "p/" + i % 100 + "/" + i;
                if (replacedBytes > 0) {
                    unit.publish(retained("busy", "x".repeat(replacedBytes)));
                }
                unit.publish(retained(subject, "%-100s".formatted(subject)));
            }
            vpn.vpn.commit(unit).orThrow();
        }
    }

    private static Message retained(String subject, String text) {
        return Message.to(TopicName.of(subject)).retained(true).text(text).build();
    }

    private long bytesReadPerSnapshot(int subjects) {
        vpn.script.bytesRead.set(0);
        Set<String> received = new HashSet<>();
        try (LiveSubscription subscription =
                vpn.vpn.live().subscribe(LiveEngineFixture.request(new LiveStart.Snapshot(), "p/>"), () -> {})) {
            // A read waits for the subscription to begin.
            vpn.vpn.live().snapshot(TopicName.of("none"));
            while (subscription.poll() instanceof LiveEvent.Received snapshot) {
                String subject = snapshot.message().message().topic().text();
                assertThat(LiveEngineFixture.text(snapshot).strip()).isEqualTo(subject);
                received.add(subject);
            }
        }
        assertThat(received.size()).isEqualTo(subjects);
        return vpn.script.bytesRead.get() / subjects;
    }
}
