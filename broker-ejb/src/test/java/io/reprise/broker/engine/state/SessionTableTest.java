package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SessionTableTest {
    /**
     * A checkpoint row may be newer than the commit at which recovery starts, so recovery may apply changes that the row already
     * has.
     */
    @Test
    void reapplyingChangesToANewerCheckpointRowGivesTheSameRecords() {
        List<SessionChange> log = List.of(
                set("a", 1),
                set("b", 2),
                SessionChange.removeAll("s"),
                set("c", 3),
                set("a", 4),
                SessionChange.remove("s", "c"),
                set("d", 5),
                set("a", 6));

        for (int saved = 0; saved <= log.size(); saved++) {
            SessionTable before = new SessionTable();
            log.subList(0, saved).forEach(before::apply);
            for (int tail = 0; tail <= saved; tail++) {
                SessionTable recovered = new SessionTable();
                recovered.load("s", before.serialize("s"));
                log.subList(tail, log.size()).forEach(recovered::apply);

                assertThat(recovered.of("s"))
                        .hasSize(2)
                        .containsEntry("a", new byte[] {6})
                        .containsEntry("d", new byte[] {5});
            }
        }
    }

    @Test
    void recordsOutliveTheLogRowsThatWroteThem() {
        try (InMemoryBroker first = InMemoryBroker.start()) {
            first.vpn().commit(new WorkUnit().change(set("kept", 1))).orThrow();
            long written = first.administration().statistics().lastCommitNo();
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                for (int i = 0; i < 600; i++) {
                    first.vpn()
                            .commit(new WorkUnit().change(SessionChange.removeAll("other")))
                            .orThrow();
                }
                return first.administration().statistics().tailFromCommitNo() > written;
            });

            try (InMemoryBroker second = first.restarted()) {
                assertThat(second.administration().sessionRecords().of("s")).containsOnlyKeys("kept");
            }
        }
    }

    @Test
    void aRejectedTransactionChangesNoRecord() {
        try (InMemoryBroker broker = InMemoryBroker.start()) {
            WorkUnit unit = WorkUnit.publishing(
                            Message.to(TopicName.queueTopic("missing")).build())
                    .change(set("a", 1));

            assertThat(broker.vpn().commit(unit)).isInstanceOf(CommitOutcome.Rejected.class);
            assertThat(broker.administration().sessionRecords().ids()).isEmpty();
        }
    }

    @Test
    void findsAKeyOnlyWhileAnotherSessionHasIt() {
        SessionTable table = new SessionTable();
        table.apply(set("a", 1));
        table.apply(set("a", 2));
        assertThat(table.existsElsewhere("s", "a")).isFalse();
        assertThat(table.existsElsewhere("t", "a")).isTrue();

        table.load("t", table.serialize("s"));
        assertThat(table.existsElsewhere("s", "a")).isTrue();

        table.apply(SessionChange.remove("t", "a"));
        table.apply(SessionChange.remove("t", "a"));
        assertThat(table.existsElsewhere("s", "a")).isFalse();
        assertThat(table.existsElsewhere("t", "a")).isTrue();

        table.apply(SessionChange.removeAll("s"));
        assertThat(table.existsElsewhere("t", "a")).isFalse();
    }

    /** An MQTT client asks this whenever it leaves a shared subscription. */
    @Test
    @Tag("bench")
    void findingAKeyTakesNoLongerWithTenTimesTheSessions() {
        nanosToMiss(2_000);

        assertThat(nanosToMiss(20_000)).isLessThanOrEqualTo(2 * nanosToMiss(2_000));
    }

    private static long nanosToMiss(int sessions) {
        SessionTable table = new SessionTable();
        for (int i = 0; i < sessions; i++) {
            table.apply(new SessionChange("client" + i, "session", new byte[0]));
        }
        long bestNanos = Long.MAX_VALUE;
        for (int round = 0; round < 30; round++) {
            boolean found = false;
            long startNanos = System.nanoTime();
            for (int i = 0; i < 100; i++) {
                found |= table.existsElsewhere("client0", "missing");
            }
            bestNanos = Math.min(bestNanos, System.nanoTime() - startNanos);
            assertThat(found).isFalse();
        }
        return bestNanos;
    }

    private static SessionChange set(String key, int value) {
        return new SessionChange("s", key, new byte[] {(byte) value});
    }
}
