package io.reprise.broker.engine.maintenance;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The disk bound holds when large content goes without being consumed. A small message in each entry stays [LOG.md L16]. */
class DiskBoundAfterRemovalTest extends DiskBoundFixture {
    @ParameterizedTest
    @ValueSource(ints = {INLINE, UPLOADED})
    void expiredMessages(int size) {
        broker.change("documents", EndpointAttributes.RESPECT_TTL_ENABLED, true);
        broker.change("documents", EndpointAttributes.RESPECT_DMQ_ELIGIBLE_ENABLED, true);
        commitWithNotes(i -> WorkUnit.publishing(
                large("documents", size).ttlMillis(1_000).dmqEligible(false).build()));

        broker.clock.advance(Duration.ofMinutes(1));

        assertOnlyNotesRemain();
    }

    @ParameterizedTest
    @ValueSource(ints = {INLINE, UPLOADED})
    void expiredSnapshots(int size) {
        commitWithNotes(i -> WorkUnit.publishing(
                large("subject/" + i, size).retained(true).ttlMillis(1_000).build()));
        Storage.assertBound(broker);
        broker = broker.restarted();

        broker.clock.advance(Duration.ofMinutes(1));

        assertOnlyNotesRemain();
    }

    @ParameterizedTest
    @ValueSource(ints = {INLINE, UPLOADED})
    void deletedSnapshots(int size) {
        commitWithNotes(i ->
                WorkUnit.publishing(large("subject/" + i, size).retained(true).build()));
        Storage.assertBound(broker);

        IntStream.range(0, ROUNDS).forEach(i -> broker.vpn.live().deleteSnapshot(TopicName.of("subject/" + i)));

        assertOnlyNotesRemain();
    }

    @ParameterizedTest
    @ValueSource(ints = {INLINE, UPLOADED})
    void delayedMessagesAndTheirCopies(int size) {
        long due = broker.clock.millis() + 60_000;
        commitWithNotes(i -> WorkUnit.publishing(
                large("subject", size).deliveryTimeMillis(due).build()));
        Storage.assertBound(broker);

        broker.clock.advance(Duration.ofMinutes(2));

        assertOnlyNotesRemain();
    }

    @ParameterizedTest
    @ValueSource(ints = {INLINE, UPLOADED})
    void purgedDeadLetters(int size) {
        broker.createQueue("dead");
        broker.change("documents", EndpointAttributes.DEAD_MSG_QUEUE, "dead");
        commitWithNotes(i -> WorkUnit.publishing(large("documents", size).build()));
        broker.administration.messages(EndpointKind.QUEUE, "documents").deadLetter("");
        Storage.assertBound(broker);

        broker.administration.messages(EndpointKind.QUEUE, "dead").delete("");

        assertOnlyNotesRemain();
    }

    @ParameterizedTest
    @ValueSource(ints = {INLINE, UPLOADED})
    void replayedCopiesAndTheirDeletedLog(int size) {
        broker.administration.createReplayLog("log", replayLog());
        commitWithNotes(i -> WorkUnit.publishing(large("documents", size).build()));
        broker.replay()
                .start(MANAGEMENT, EndpointKind.QUEUE, "documents", ReplayRequest.from(new ReplayStart.Beginning()));
        Storage.assertBound(broker);

        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "documents", -1);
        Storage.assertBound(broker);
        broker.administration.deleteReplayLog("log", -1);

        assertOnlyNotesRemain();
    }

    @Test
    void replacedSessionRecords() {
        commitWithNotes(i -> new WorkUnit().change(new SessionChange("client", "will", new byte[INLINE])));

        assertOnlyNotesRemain();
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "NON_PERSISTENT"})
    void rejectedUploads(DeliveryMode mode) {
        commitWithNotes(i -> {
            Message message = large(TopicName.QUEUE_PREFIX + "missing", UPLOADED)
                    .deliveryMode(mode)
                    .build();
            assertThat(broker.publish(message)).isInstanceOf(CommitOutcome.Rejected.class);
            return new WorkUnit();
        });

        assertOnlyNotesRemain();
    }

    private static MessageBuilder large(String topic, int size) {
        return Message.to(TopicName.of(topic)).bytes(new byte[size]);
    }

    private void commitWithNotes(IntFunction<WorkUnit> unit) {
        commitRounds(i -> unit.apply(i).publish(message("notes", "note")));
    }

    private void assertOnlyNotesRemain() {
        // The live loop and the timers work beside the background tasks.
        InMemoryCluster.soon()
                .atMost(TestVpn.SOON)
                .untilAsserted(() ->
                        assertThat(Storage.assertBound(broker).storedBytes()).isLessThan(2L * INLINE));
        broker = broker.restarted();
        List<String> notes = broker.drain(broker.consume("notes"));
        assertThat(notes).hasSize(ROUNDS).containsOnly("note");
    }
}
