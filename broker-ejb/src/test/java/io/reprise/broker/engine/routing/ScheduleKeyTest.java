package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.message.KeyProperties.CANCEL_SCHEDULED;
import static io.reprise.broker.model.message.KeyProperties.SCHEDULE_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.KeyFixture;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Replay;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replacing and cancelling scheduled messages. A message's key is the first letter of its text. */
class ScheduleKeyTest extends KeyFixture {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aScheduledMessageIsMovedOrCancelled(boolean fromCheckpoint) {
        send(reminder("a0", 1), reminder("b0", 1), reminder("c0", 1), reminder("d0", 1));
        restart(fromCheckpoint);

        send(reminder("a1", 2), cancel("b"), reminder("d-now", 0), cancel("unknown"));

        assertThat(drain()).containsExactly("d-now");
        assertThat(drainAfterAnHour()).containsExactly("c0");
        assertThat(drainAfterAnHour()).containsExactly("a1");
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
    }

    @Test
    void theMessagesOfATransactionApplyInOrder() {
        send(reminder("a0", 1), cancel("a"), cancel("b"), reminder("b0", 1), reminder("b1", 1));

        assertThat(drainAfterAnHour()).containsExactly("b1");
    }

    @Test
    void aKeyEndsAtTheDeliveryTime() {
        send(reminder("a0", 1));
        broker.clock.advance(HOUR);

        send(reminder("a1", 1), reminder("a2", 1));
        send(cancel("a"));

        assertThat(drainAfterAnHour()).containsExactly("a0");
    }

    @Test
    void aKeyBelongsToItsDestination() {
        send(reminder("a0", 1));

        send(Message.to(TopicName.queueTopic("q")).property(CANCEL_SCHEDULED, "a"));

        assertThat(drainAfterAnHour()).containsExactly("a0");
    }

    @Test
    void aCancellationReachesEndpointsThatNoLongerAcceptTheTopic() {
        broker.createQueue("other", "t");
        send(reminder("a0", 1));
        broker.administration.removeSubscription(EndpointKind.QUEUE, "other", TopicFilter.of("t"));
        broker.change("q", EndpointAttributes.INGRESS_ENABLED, false);

        send(cancel("a"));

        assertThat(broker.spooled("q") + broker.spooled("other")).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void aMessageOfAGroupOrPartitionIsCancelled(long partitions) {
        broker.change("q", EndpointAttributes.PARTITION_COUNT, partitions);
        send(reminder("a0", 1).property("JMSXGroupID", "g"), reminder("b0", 1).property("JMSXGroupID", "g"));

        send(cancel("a"));

        assertThat(drainAfterAnHour()).containsExactly("b0");
    }

    @Test
    void aFullQueueAcceptsAReplacement() {
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 1L);
        send(reminder("a", 1).bytes(new byte[600_000]));

        send(reminder("a", 2).bytes(new byte[600_000]));

        assertThat(broker.spooled("q")).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anXaTransactionWithdrawsOnlyWhenItCommits(boolean commits) {
        send(reminder("a0", 1), reminder("b0", 1));
        broker.vpn.prepare(BRANCH, unit(cancel("a"), reminder("b1", 1))).orThrow();
        restart(commits);

        (commits ? broker.vpn.commitPrepared(BRANCH) : broker.vpn.rollbackPrepared(BRANCH)).orThrow();

        assertThat(String.join(" ", drainAfterAnHour())).isEqualTo(commits ? "b1" : "a0 b0");
    }

    @Test
    void aResentCancellationSparesALaterMessage() {
        send(cancel("a").property(KeyProperties.DUPLICATE_ID, "first"));
        send(reminder("a0", 1));

        send(cancel("a").property(KeyProperties.DUPLICATE_ID, "first"));

        assertThat(drainAfterAnHour()).containsExactly("a0");
    }

    @Test
    void liveSubscribersSeeNeitherTheWithdrawnMessageNorTheCancellation() {
        send(reminder("a0", 1).retained(true), reminder("b0", 2).retained(true));
        send(cancel("b"));
        restart(true);

        broker.clock.advance(HOUR.multipliedBy(2));

        await().until(() -> broker.vpn.live().snapshot(TopicName.of("t")).isPresent());
        assertThat(broker.core()
                        .<Long>callOnCommitter(state -> state.snapshots().messages()))
                .isOne();
        LiveMessage last = broker.vpn.live().snapshot(TopicName.of("t")).orElseThrow();
        assertThat(last.message().body()).asString().isEqualTo("a0");
        assertThat(last.position().seq()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplaySkipsWithdrawnMessagesEvenAfterTheirTime(boolean fromCheckpoint) {
        send(reminder("a0", 1), reminder("b0", 1));
        send(reminder("a1", 1), cancel("b"));
        assertThat(drainAfterAnHour()).containsExactly("a1");
        restart(fromCheckpoint);

        replay();

        assertThat(drain()).containsExactly("a1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMessageCanBeCancelledDuringAReplay(boolean replayIsCancelled) {
        send(reminder("a0", 1), reminder("b0", 1));
        replay();
        restart(replayIsCancelled);

        send(cancel("a"));
        if (replayIsCancelled) {
            cancelReplay();
        }

        assertThat(drainAfterAnHour()).containsExactly("b0");
    }

    @ParameterizedTest
    @CsvSource({"purge, true", "purge, false", "deadLetter, true", "recreate, false", "selector, true"})
    void aReplaySkipsAMessageThatWasWithdrawnWhileOnNoQueue(String absence, boolean fromCheckpoint) {
        broker.change("q", EndpointAttributes.SELECTOR, absence.equals("selector") ? "k = 1" : "");
        send(queued("a0"), queued("b0"), queued("c0"));
        switch (absence) {
            case "purge" -> messages("q").delete("");
            case "deadLetter" -> messages("q").deadLetter("");
            case "selector" -> broker.change("q", EndpointAttributes.SELECTOR, "");
            default -> {
                broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q", -1);
                broker.createQueue("q");
            }
        }
        restart(fromCheckpoint);

        send(Message.to(TopicName.queueTopic("q")).property(CANCEL_SCHEDULED, "a"), queued("b1"));
        replay();

        assertThat(drainAfterAnHour()).containsExactly("c0", "b1");
    }

    @Test
    void aDeliveredMessageLeavesNoKeyBehind() {
        send(queued("a0"));

        assertThat(drainAfterAnHour()).containsExactly("a0");

        assertThat(keyRows()).isEmpty();
    }

    @Test
    void aWithdrawnMessageIsNeitherCountedInADryRunNorCopiedFromTheLog() {
        send(reminder("a0", 1), reminder("b0", 1), cancel("a"));
        Replay replays = broker.replay();
        ReplicationGroupMsgId cancelled =
                broker.administration.replayLog().after(0, 1).get(0).id();

        assertThatThrownBy(() -> replays.copy(MANAGEMENT, cancelled, EndpointKind.QUEUE, "q"))
                .hasMessageContaining("cancelled");
        assertThat(replays.preview(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()))
                        .matchingMsgs())
                .isOne();
    }

    @Test
    void withdrawnIdsAreForgottenWithTheReplayLog() {
        send(reminder("a0", 1));
        send(cancel("a"));
        assertThat(keyRows()).hasSize(1);

        broker.administration.deleteReplayLog(ReplayLogs.NAME, -1);

        assertThat(keyRows()).isEmpty();
    }

    @Test
    void anAmbiguousCancellationIsRejected() {
        assertRejected(unit(cancel("a").property(SCHEDULE_KEY, "a")), ErrorCode.INVALID_PARAMETER);
        assertRejected(unit(cancel("a").retained(true)), ErrorCode.INVALID_PARAMETER);
        assertRejected(unit(message("").property(CANCEL_SCHEDULED, true)), ErrorCode.INVALID_PARAMETER);
    }

    private List<String> drainAfterAnHour() {
        broker.clock.advance(HOUR);
        return drain();
    }

    private MessageBuilder reminder(String text, int inHours) {
        return message(text)
                .property(SCHEDULE_KEY, text.substring(0, 1))
                .deliveryTimeMillis(broker.clock.millis() + inHours * HOUR.toMillis());
    }

    private static MessageBuilder cancel(String key) {
        return message("cancellation").property(CANCEL_SCHEDULED, key);
    }

    /** A reminder that is sent straight to the queue, and so does not also wait for live subscribers. */
    private MessageBuilder queued(String text) {
        return Message.to(TopicName.queueTopic("q"))
                .text(text)
                .property(SCHEDULE_KEY, text.substring(0, 1))
                .deliveryTimeMillis(broker.clock.millis() + HOUR.toMillis());
    }
}
