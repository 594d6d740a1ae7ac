package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests delivery to live subscribers (topic subscribers without a queue): matching, buffer limits, notifications and conflation.
 * The {@link Inbox} queues messages for the thread that distributes them to the subscribers' buffers.
 */
class LiveDeliveryTest {
    private static final LiveStart NOTHING = new LiveStart.Nothing();

    private final LiveEngineFixture fixture = new LiveEngineFixture();

    private static LiveRequest conflated(String filter, long millis) {
        LiveRequest request = LiveEngineFixture.request(NOTHING, filter);
        return new LiveRequest(
                request.filters(), NOTHING, Duration.ofMillis(millis), 1_000, 1_000_000, request.clientName());
    }

    private static LiveEvent.Received received(LiveEvent event) {
        return (LiveEvent.Received) event;
    }

    // ---- delivery modes ----

    @ParameterizedTest
    @CsvSource({"DIRECT,false", "NON_PERSISTENT,true", "PERSISTENT,true"})
    void liveSubscriberReceivesMessagesOfEveryDeliveryMode(DeliveryMode mode, boolean isGuaranteed) {
        LiveSubscription subscription = fixture.subscribe(NOTHING, "a");
        Message message = LiveEngineFixture.message("a", "1", false, mode);

        if (isGuaranteed) {
            fixture.publish(List.of(message));
        } else {
            fixture.engine.publish(message);
        }

        LiveEvent.Received event = received(fixture.events(subscription).get(1));
        assertThat(event.message().guaranteed()).isEqualTo(isGuaranteed);
        assertThat(event.message().message().deliveryMode()).isEqualTo(mode);
        assertThat(event.message().position().seq()).isEqualTo(isGuaranteed ? 1 : 0);
        assertThat(fixture.promoted).hasSize(isGuaranteed ? 0 : 1);
        assertThat(fixture.statistics().demotedMsgs()).isEqualTo(isGuaranteed ? 1 : 0);
        assertThat(fixture.statistics().directMsgs()).isEqualTo(isGuaranteed ? 0 : 1);
        assertThat(fixture.statistics().deliveredMsgs()).isEqualTo(1);
    }

    @Test
    void directMessageRepeatsTheSequenceNumberOfTheLastGuaranteedMessage() {
        LiveSubscription subscription = fixture.subscribe(NOTHING, "a");
        fixture.publish("a", "1", false);
        fixture.publishDirect("a", "d", false);
        fixture.publish("a", "2", false);

        assertThat(fixture.events(subscription).stream()
                        .skip(1)
                        .map(event -> received(event).message().position().seq()))
                .containsExactly(1L, 1L, 2L);
    }

    @Test
    void directMessageWaitsBehindAnUncommittedGuaranteedMessage() {
        LiveSubscription subscription = fixture.subscribe(NOTHING, "a");
        fixture.delaysDirectMessages = true;
        fixture.publishDirect("a", "d", false);
        fixture.publish("a", "1", false);
        assertThat(fixture.eventTexts(subscription)).containsExactly("BEGUN", "UPDATE 1");

        requireNonNull(fixture.delayedDirectPublish).run();

        assertThat(fixture.eventTexts(subscription)).containsExactly("UPDATE d");
    }

    @Test
    void duplicatePublishReachesOnlySubscribersThatRequestedNoEarlierMessages() {
        LiveSubscription plain = fixture.subscribe(NOTHING, "a");
        LiveSubscription fromSnapshot = fixture.subscribe(new LiveStart.Snapshot(), "a");
        fixture.publish("a", "1", true);
        fixture.engine.retransmitted(LiveEngineFixture.message("a", "1", true, DeliveryMode.PERSISTENT));

        List<LiveEvent> events = fixture.events(plain);
        assertThat(events.stream().map(LiveEngineFixture::describe)).containsExactly("BEGUN", "UPDATE 1", "UPDATE 1");
        assertThat(received(events.get(2)).message().position()).isEqualTo(SubjectPosition.NONE);
        assertThat(fixture.eventTexts(fromSnapshot)).containsExactly("BEGUN", "UPDATE 1");
        assertThat(fixture.statistics().cachedMsgs()).isEqualTo(1);
    }

    @Test
    void directPublishRejectsGuaranteedAndOversizedMessages() {
        assertThatThrownBy(() ->
                        fixture.engine.publish(LiveEngineFixture.message("a", "1", false, DeliveryMode.PERSISTENT)))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_PARAMETER));
        Message large = LiveEngineFixture.message("a", "x".repeat(30_000_000), false, DeliveryMode.DIRECT);
        assertThatThrownBy(() -> fixture.engine.publish(large))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.MESSAGE_TOO_BIG));
        assertThat(fixture.promoted).isEmpty();
    }

    @Test
    void directMessageToAQueueIsStoredButNotDeliveredLive() {
        LiveSubscription subscription = fixture.subscribe(NOTHING, "#P2P/QUE/q");
        fixture.publishDirect("#P2P/QUE/q", "1", true);

        assertThat(fixture.eventTexts(subscription)).containsExactly("BEGUN");
        assertThat(fixture.promoted).hasSize(1);
        assertThat(fixture.snapshot("#P2P/QUE/q")).isNull();
    }

    // ---- matching ----

    @Test
    void severalFiltersGiveOneCopy() {
        LiveSubscription subscription = fixture.subscribe(NOTHING, "a/b", "a/*", ">", "a/b");
        fixture.publish("a/b", "1", false);
        fixture.publish("c", "2", false);
        fixture.publish("$sys", "3", false);

        assertThat(fixture.eventTexts(subscription)).containsExactly("BEGUN", "UPDATE 1", "UPDATE 2");
    }

    @Test
    void closedSubscriptionReceivesNothingAndIsRemoved() {
        LiveSubscription closed = fixture.subscribe(NOTHING, "a", "b/*");
        LiveSubscription other = fixture.subscribe(NOTHING, "a", "b/*");
        closed.close();
        closed.close();
        fixture.publish("a", "1", false);
        fixture.publish("b/1", "2", false);
        assertThat(fixture.eventTexts(closed)).isEmpty();
        assertThat(closed.isEnded()).isTrue();
        assertThat(fixture.eventTexts(other)).containsExactly("BEGUN", "UPDATE 1", "UPDATE 2");

        other.close();
        fixture.clock.advance(Duration.ofHours(1));
        fixture.engine.evictExpired();
        assertThat(fixture.statistics().subscribers()).isZero();
        assertThat(fixture.statistics().subjects()).isZero();
    }

    // ---- notifications ----

    @Test
    void subscriberIsNotifiedWhenItsBufferBecomesNonEmpty() {
        AtomicInteger notifications = new AtomicInteger();
        LiveSubscription subscription =
                fixture.subscribe(LiveEngineFixture.request(NOTHING, "a"), notifications::incrementAndGet);
        assertThat(notifications).hasValue(1);
        fixture.publish("a", "1", false);
        fixture.executor.runAll();
        assertThat(notifications).as("there was something").hasValue(1);

        assertThat(fixture.eventTexts(subscription)).hasSize(2);
        fixture.publish("a", "2", false);
        fixture.publish("a", "3", false);
        fixture.executor.runAll();
        assertThat(notifications).hasValue(2);

        fixture.engine.end("over");
        assertThat(notifications).as("also at the end").hasValue(3);
        assertThat(fixture.eventTexts(subscription)).containsExactly("UPDATE 2", "UPDATE 3");
        assertThat(subscription.isEnded()).isTrue();
        assertThat(subscription.endReason()).isEqualTo("over");
    }

    @Test
    void failingCallbackDoesNotAffectOtherSubscribers() {
        fixture.subscribe(LiveEngineFixture.request(NOTHING, "a"), () -> {
            throw new IllegalStateException("told to");
        });
        LiveSubscription other = fixture.subscribe(NOTHING, "a");
        fixture.publish("a", "1", false);

        assertThat(fixture.eventTexts(other)).containsExactly("BEGUN", "UPDATE 1");
    }

    @Test
    void subscribeAndPublishFailAfterTheVpnStepsDown() {
        fixture.engine.end("stepped down");

        assertThatThrownBy(() -> fixture.subscribe(NOTHING, "a"))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.VPN_DOWN));
        assertThatThrownBy(() -> fixture.publishDirect("a", "1", false))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.VPN_DOWN));
    }

    // ---- subscriber buffer limits ----

    @Test
    void fullBufferDropsOldestDirectMessagesAndReportsTheLoss() {
        LiveSubscription subscription = fixture.subscribe(
                LiveEngineFixture.bounded(LiveEngineFixture.request(NOTHING, "a"), 3, 1_000), () -> {});
        for (int i = 1; i <= 5; i++) {
            fixture.publishDirect("a", "d" + i, false);
        }

        List<LiveEvent> events = fixture.events(subscription);
        assertThat(events.stream().map(LiveEngineFixture::describe))
                .containsExactly("BEGUN", "UPDATE d3", "UPDATE d4", "UPDATE d5");
        assertThat(events.stream().skip(1).map(event -> received(event).discardedBefore()))
                .containsExactly(2L, 0L, 0L);
        assertThat(fixture.statistics().directDiscards()).isEqualTo(2);
    }

    @Test
    void byteLimitAppliesButOneMessageAlwaysFits() {
        LiveSubscription subscription = fixture.subscribe(
                LiveEngineFixture.bounded(LiveEngineFixture.request(NOTHING, "a"), 100, 10), () -> {});
        fixture.publishDirect("a", "12345", false);
        fixture.publishDirect("a", "123456", false);
        assertThat(fixture.eventTexts(subscription)).containsExactly("BEGUN", "UPDATE 123456");

        fixture.publishDirect("a", "longer than ten bytes", false);
        assertThat(fixture.eventTexts(subscription)).containsExactly("UPDATE longer than ten bytes");
    }

    @Test
    void guaranteedMessageDisplacesDirectOnesOrComesFromTheHistory() {
        LiveSubscription subscription = fixture.subscribe(
                LiveEngineFixture.bounded(LiveEngineFixture.request(NOTHING, "a"), 3, 1_000), () -> {});
        fixture.publishDirect("a", "d1", false);
        fixture.publish("a", "g1", false);
        fixture.publishDirect("a", "d2", false);
        fixture.publish("a", "g2", false);
        fixture.publish("a", "g3", false);
        fixture.publishDirect("a", "d3", false);
        fixture.publish("a", "g4", false);
        fixture.publish("a", "g5", false);

        assertThat(fixture.eventTexts(subscription))
                .containsExactly("BEGUN", "UPDATE g1", "UPDATE g2", "UPDATE g3", "UPDATE g4", "UPDATE g5");
        fixture.publishDirect("a", "d4", false);
        assertThat(fixture.eventTexts(subscription)).containsExactly("UPDATE d4");
        assertThat(fixture.statistics().slowSubscribersEnded()).isZero();
        assertThat(fixture.statistics().directDiscards()).isEqualTo(3);
    }

    @Test
    void initialMessagesDoNotCountAgainstTheBufferLimit() {
        for (int i = 0; i < 10; i++) {
            fixture.publish("a", "h" + i, false);
        }
        LiveSubscription subscription = fixture.subscribe(
                LiveEngineFixture.bounded(LiveEngineFixture.request(new LiveStart.History(10), "a"), 1, 1_000),
                () -> {});
        fixture.publish("a", "live", false);

        assertThat(fixture.eventTexts(subscription)).hasSize(12).endsWith("UPDATE live");
    }

    // ---- inbox limits ----

    @Test
    void fullInboxDropsTheOldestDirectMessages() {
        LiveEngineFixture small = new LiveEngineFixture(new Inbox.Bounds(1_000, 2, 1_000, 1_000));
        LiveSubscription subscription = small.subscribe(NOTHING, "a");
        for (int i = 1; i <= 5; i++) {
            small.publishDirect("a", "d" + i, false);
        }

        assertThat(small.eventTexts(subscription)).containsExactly("BEGUN", "UPDATE d4", "UPDATE d5");
        assertThat(small.statistics().intakeDiscards()).isEqualTo(3);
    }

    @Test
    void contentThatDoesNotFitTheInboxIsReadFromTheLog() {
        LiveEngineFixture small = new LiveEngineFixture(new Inbox.Bounds(0, 10, 1_000, 1_000));
        LiveSubscription subscription = small.subscribe(NOTHING, "a");
        small.publish("a", "1", true);

        assertThat(small.eventTexts(subscription)).containsExactly("BEGUN", "UPDATE 1");
        assertThat(small.snapshot("a")).isEqualTo("1");
    }

    @Test
    void inboxOverflowEndsSubscriptionsButKeepsHistoryComplete() {
        LiveEngineFixture small = new LiveEngineFixture(new Inbox.Bounds(1_000, 10, 1_000, 5));
        LiveSubscription subscription = small.subscribe(NOTHING, "a");
        LiveSubscription elsewhere = small.subscribe(NOTHING, "b");
        for (int i = 1; i <= 10; i++) {
            small.publish("a", "" + i, true);
        }
        assertThat(small.engine.retainFromMsgId()).as("what waits is kept").isEqualTo(1);

        List<LiveEvent> events = small.events(subscription);
        assertThat(events).hasSize(7);
        assertThat(subscription.isEnded()).isTrue();
        assertThat(subscription.endReason()).contains("did not keep up");
        assertThat(elsewhere.isEnded()).isFalse();
        long covers = received(events.get(6)).covers().orElseThrow();
        assertThat(small.eventTexts(small.subscribe(new LiveStart.AfterMessage(covers), "a")))
                .containsExactly("RECOVERED 7", "RECOVERED 8", "RECOVERED 9", "RECOVERED 10", "SYNC", "BEGUN");
        assertThat(small.snapshot("a")).isEqualTo("10");
    }

    // ---- conflation ----

    @Test
    void conflationDeliversTheNewestMessageOfEachSubjectPerInterval() {
        LiveSubscription subscription = fixture.subscribe(conflated("*", 100), () -> {});
        fixture.publish("a", "a1", false);
        fixture.publishDirect("b", "b1", false);
        fixture.publish("a", "a2", false);
        assertThat(fixture.eventTexts(subscription)).containsExactly("BEGUN");

        fixture.clock.advance(Duration.ofMillis(99));
        assertThat(fixture.eventTexts(subscription)).isEmpty();
        fixture.clock.advance(Duration.ofMillis(1));
        List<LiveEvent> events = fixture.events(subscription);
        assertThat(events.stream().map(LiveEngineFixture::describe)).containsExactly("UPDATE b1", "UPDATE a2");
        assertThat(received(events.get(0)).covers()).hasValue(1);
        assertThat(received(events.get(1)).covers()).hasValue(2);

        fixture.clock.advance(Duration.ofMillis(200));
        assertThat(fixture.eventTexts(subscription)).isEmpty();
        fixture.publish("a", "a3", false);
        fixture.executor.runAll();
        fixture.clock.advance(Duration.ofMillis(100));
        assertThat(fixture.eventTexts(subscription)).containsExactly("UPDATE a3");
        assertThat(fixture.statistics().directDiscards()).isZero();
    }

    @Test
    void retransmissionDoesNotReplaceANewerConflatedMessage() {
        LiveSubscription subscription = fixture.subscribe(conflated("a", 100), () -> {});
        fixture.publish("a", "1", false);
        fixture.publish("a", "2", false);
        fixture.executor.runAll();
        fixture.engine.retransmitted(LiveEngineFixture.message("a", "1", false, DeliveryMode.PERSISTENT));
        fixture.executor.runAll();

        fixture.clock.advance(Duration.ofMillis(100));

        assertThat(fixture.eventTexts(subscription)).containsExactly("BEGUN", "UPDATE 2");
    }

    @Test
    void conflatedSubscriberIsNotifiedAtTheEndOfTheInterval() {
        AtomicInteger notifications = new AtomicInteger();
        LiveSubscription subscription = fixture.subscribe(conflated("a", 100), notifications::incrementAndGet);
        fixture.eventTexts(subscription);
        fixture.publish("a", "1", false);
        fixture.executor.runAll();
        assertThat(notifications).hasValue(1);

        fixture.clock.advance(Duration.ofMillis(100));
        assertThat(notifications).hasValue(2);
    }

    @Test
    void pendingConflatedMessageIsDeliveredWhenTheSubscriptionEnds() {
        LiveSubscription subscription = fixture.subscribe(conflated("a", 100), () -> {});
        fixture.publish("a", "1", false);
        fixture.executor.runAll();

        fixture.engine.end("over");

        assertThat(fixture.eventTexts(subscription)).containsExactly("BEGUN", "UPDATE 1");
        assertThat(subscription.isEnded()).isTrue();
    }

    // ---- isolation between subscribers ----

    @Test
    @Tag("slow")
    void stalledSubscriberDoesNotAffectAThousandOthers() {
        List<LiveSubscription> others = new ArrayList<>();
        LiveSubscription stalled = fixture.subscribe(NOTHING, "s/>");
        for (int i = 1; i < 1_000; i++) {
            others.add(fixture.subscribe(NOTHING, "s/>"));
        }

        for (int i = 0; i < 3_000; i++) {
            fixture.publish("s/" + i % 7, "" + i, false);
            fixture.publishDirect("s/" + i % 7, "d" + i, false);
            fixture.executor.runAll();
            if (i % 500 == 499) {
                int round = i;
                others.forEach(other -> assertThat(fixture.events(other)).hasSize(1_000 + (round == 499 ? 1 : 0)));
            }
        }

        assertThat(fixture.eventTexts(stalled)).hasSize(1 + 3_000).endsWith("UPDATE 2999");
        assertThat(fixture.statistics().subscribers()).isEqualTo(1_000);
    }
}
