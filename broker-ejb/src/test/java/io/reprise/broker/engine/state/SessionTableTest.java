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

    private static SessionChange set(String key, int value) {
        return new SessionChange("s", key, new byte[] {(byte) value});
    }
}
