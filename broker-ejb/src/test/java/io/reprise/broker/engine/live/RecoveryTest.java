package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveStart.AfterMessage;
import io.reprise.broker.model.live.LiveStart.AfterPosition;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a reconnecting topic subscriber catches up from the history, the topic's recent messages. It receives every missed
 * message and the status {@code SYNC}. If some are unavailable, it receives the last retained message (the snapshot) and
 * {@code RESYNC}.
 */
class RecoveryTest {
    private final LiveEngineFixture fixture = new LiveEngineFixture();

    private void publishOnA(int from, int through) {
        for (int i = from; i <= through; i++) {
            fixture.publish("a", "a" + i, false);
        }
    }

    private SubjectPosition positionOnA(long seq) {
        return new SubjectPosition(requireNonNull(fixture.heads.get("a")).epoch(), seq);
    }

    private List<String> recoverAfter(SubjectPosition position) {
        return fixture.eventTexts(fixture.subscribe(new AfterPosition(position), "a"));
    }

    private List<String> after(long msgId, String... filters) {
        return fixture.eventTexts(fixture.subscribe(new AfterMessage(msgId), filters));
    }

    // ---- after a position ----

    @Test
    void recoverySendsMissedMessagesThenStatusThenLive() {
        publishOnA(1, 5);

        LiveSubscription subscription = fixture.subscribe(new AfterPosition(positionOnA(3)), "a");
        publishOnA(6, 6);

        assertThat(fixture.eventTexts(subscription))
                .containsExactly("RECOVERED a4", "RECOVERED a5", "SYNC", "BEGUN", "UPDATE a6");
        assertThat(fixture.statistics().recoveriesInSync()).isEqualTo(1);
        assertThat(fixture.statistics().historyHits()).isEqualTo(2);
    }

    @Test
    void upToDateSubscriberGetsSyncWithoutMessages() {
        publishOnA(1, 5);
        fixture.publish("a", "kept", true);

        assertThat(recoverAfter(positionOnA(6))).containsExactly("SYNC", "BEGUN");
    }

    @Test
    void upToDateSubscriberGetsSyncEvenWhenHistoryIsEmpty() {
        fixture.publish("a", "1", true);
        fixture.clock.advance(Duration.ofHours(1));

        assertThat(recoverAfter(positionOnA(1))).containsExactly("SYNC", "BEGUN");
        assertThat(recoverAfter(positionOnA(0))).containsExactly("SNAPSHOT 1", "RESYNC", "BEGUN");
    }

    @Test
    void recoveryFromSeqZeroSendsEveryMessage() {
        publishOnA(1, 2);

        assertThat(recoverAfter(positionOnA(0))).containsExactly("RECOVERED a1", "RECOVERED a2", "SYNC", "BEGUN");
    }

    @Test
    void positionFromAnotherSequenceOrUnknownPositionGetsSnapshotAndResync() {
        fixture.publish("a", "snapshot", true);
        publishOnA(2, 3);
        long epoch = positionOnA(0).epoch();

        for (SubjectPosition position :
                List.of(new SubjectPosition(epoch + 1, 1), new SubjectPosition(epoch, 4), SubjectPosition.NONE)) {
            assertThat(recoverAfter(position))
                    .as("%s", position)
                    .containsExactly("SNAPSHOT snapshot", "RESYNC", "BEGUN");
        }
        assertThat(fixture.statistics().recoveriesResynced()).isEqualTo(3);
    }

    @Test
    void recoveryOfAnUnknownTopicGetsResync() {
        assertThat(recoverAfter(new SubjectPosition(1, 1))).containsExactly("RESYNC", "BEGUN");
    }

    @Test
    void recoveryByPositionRequiresOneSubjectWithoutWildcards() {
        for (String[] filters : new String[][] {{"a", "b"}, {"*"}, {"a/>"}, {"a/b*"}, {">"}}) {
            assertThatThrownBy(() -> fixture.subscribe(new AfterPosition(SubjectPosition.NONE), filters))
                    .isInstanceOfSatisfying(
                            BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_PARAMETER));
        }
        assertThat(recoverAfter(new SubjectPosition(1, 1))).isNotEmpty();
        // A misplaced wildcard is a literal character.
        assertThat(fixture.eventTexts(fixture.subscribe(new AfterPosition(SubjectPosition.NONE), "a>/*b")))
                .containsExactly("RESYNC", "BEGUN");
    }

    // ---- expiry and limits ----

    @ParameterizedTest
    @CsvSource({"179999,true", "180000,false", "180001,false"})
    void historyIsKeptExactlyUntilItExpires(long afterMillis, boolean isKept) {
        publishOnA(1, 1);
        fixture.publish("a", "2", true);
        fixture.clock.advance(Duration.ofMillis(afterMillis));

        assertThat(recoverAfter(positionOnA(0)))
                .isEqualTo(
                        isKept
                                ? List.of("RECOVERED a1", "RECOVERED 2", "SYNC", "BEGUN")
                                : List.of("SNAPSHOT 2", "RESYNC", "BEGUN"));
        assertThat(fixture.eventTexts(fixture.subscribe(new LiveStart.History(5), "a")))
                .isEqualTo(isKept ? List.of("HISTORICAL a1", "HISTORICAL 2", "BEGUN") : List.of("SNAPSHOT 2", "BEGUN"));
        assertThat(fixture.oldestInHistory()).isEqualTo(isKept ? 1 : Long.MAX_VALUE);
    }

    @Test
    void perTopicHistoryLimitEvictsTheOldestMessages() {
        fixture.set(VpnAttributes.MAX_CACHED_MESSAGES, 3L);
        publishOnA(1, 5);

        assertThat(recoverAfter(positionOnA(2)))
                .containsExactly("RECOVERED a3", "RECOVERED a4", "RECOVERED a5", "SYNC", "BEGUN");
        assertThat(recoverAfter(positionOnA(1))).containsExactly("RESYNC", "BEGUN");
        assertThat(fixture.statistics().evictedMsgs()).isEqualTo(2);
        assertThat(fixture.statistics().cachedMsgs()).isEqualTo(3);
    }

    @Test
    void byteLimitEvictsTheOldestMessagesOfTheVpn() {
        long bytesPerMessage = "a".length() + "1".length() + History.OVERHEAD_BYTES;
        fixture.set(VpnAttributes.MAX_CACHE_BYTES, 3 * bytesPerMessage);
        for (String topic : List.of("a", "b", "a", "b", "b")) {
            fixture.publish(topic, "1", false);
        }

        assertThat(fixture.statistics().cachedBytes()).isEqualTo(3 * bytesPerMessage);
        assertThat(fixture.oldestInHistory()).isEqualTo(3);
        assertThat(recoverAfter(positionOnA(1))).containsExactly("RECOVERED 1", "SYNC", "BEGUN");
        assertThat(recoverAfter(positionOnA(0))).containsExactly("RESYNC", "BEGUN");
        assertThat(after(2, ">")).containsExactly("RECOVERED 1", "RECOVERED 1", "RECOVERED 1", "SYNC", "BEGUN");
        assertThat(after(1, ">")).containsExactly("RESYNC", "BEGUN");
        assertThat(fixture.statistics().evictedMsgs()).isEqualTo(2);
    }

    @Test
    void changedSettingsApplyImmediately() {
        publishOnA(1, 10);
        fixture.set(VpnAttributes.MAX_CACHED_MESSAGES, 2L);
        assertThat(fixture.eventTexts(fixture.subscribe(new LiveStart.History(5), "a")))
                .containsExactly("HISTORICAL a9", "HISTORICAL a10", "BEGUN");

        fixture.set(VpnAttributes.CACHE_EXPIRE_TIME, 0L);
        assertThat(fixture.eventTexts(fixture.subscribe(new LiveStart.History(5), "a")))
                .containsExactly("BEGUN");
        assertThat(fixture.statistics().cachedMsgs()).isZero();
    }

    @Test
    void withHistoryDisabledAnyMissedMessageCausesResync() {
        fixture.set(VpnAttributes.CACHE_EXPIRE_TIME, 0L);
        publishOnA(1, 2);

        assertThat(after(1, ">")).containsExactly("RESYNC", "BEGUN");
        assertThat(after(2, ">")).containsExactly("SYNC", "BEGUN");
        assertThat(fixture.statistics().cachedMsgs()).isZero();
        assertThat(fixture.statistics().subjects()).isZero();
    }

    @Test
    void messageDeletedFromDiskBeforeItIsReadCausesAResync() {
        publishOnA(1, 3);
        LiveSubscription subscription = fixture.subscribe(new AfterPosition(positionOnA(0)), "a");
        fixture.clock.advance(Duration.ofMinutes(10));
        fixture.engine.evictExpired();
        fixture.reclaim();

        assertThat(fixture.eventTexts(subscription)).containsExactly("RESYNC", "BEGUN");
        publishOnA(4, 4);
        assertThat(fixture.eventTexts(subscription)).containsExactly("UPDATE a4");
    }

    // ---- after a message ----

    @Test
    void recoveryByMessageIdSendsAllSubjectsInPublishOrder() {
        fixture.publish("a/1", "1", false);
        fixture.publish("a/2", "2", false);
        fixture.publish("b", "3", false);
        fixture.publish("a/1", "4", true);
        fixture.publishDirect("a/1", "5", false);

        assertThat(after(1, "a/*")).containsExactly("RECOVERED 2", "RECOVERED 4", "SYNC", "BEGUN");
        assertThat(after(1, "a/*", "b", "a/2"))
                .containsExactly("RECOVERED 2", "RECOVERED 3", "RECOVERED 4", "SYNC", "BEGUN");
        assertThat(after(4, "a/*")).containsExactly("SYNC", "BEGUN");
        assertThat(after(5, "a/*")).as("never told").containsExactly("SNAPSHOT 4", "RESYNC", "BEGUN");
    }

    @Test
    void recoveryByMessageIdResyncsIfAMissedSubjectHasExpired() {
        fixture.publish("a", "1", true);
        fixture.publish("gone", "2", false);
        fixture.clock.advance(Duration.ofMinutes(2));
        fixture.publish("a", "3", false);
        fixture.clock.advance(Duration.ofMinutes(2));

        assertThat(after(1, ">")).containsExactly("SNAPSHOT 1", "RESYNC", "BEGUN");
        assertThat(after(2, ">")).containsExactly("RECOVERED 3", "SYNC", "BEGUN");
    }

    @Test
    void eventsReportTheIdThroughWhichTheStreamIsComplete() {
        fixture.publish("a", "1", true);
        fixture.publish("other", "2", false);
        LiveSubscription subscription = fixture.subscribe(new LiveStart.Snapshot(), "a");
        fixture.publish("a", "3", false);
        fixture.publish("other", "4", false);
        fixture.publishDirect("a", "d", false);
        List<LiveEvent> events = fixture.events(subscription);

        assertThat(((LiveEvent.Received) events.get(0)).covers()).isEmpty();
        assertThat(((LiveEvent.Begun) events.get(1)).covers()).isEqualTo(2);
        assertThat(((LiveEvent.Received) events.get(2)).covers()).hasValue(3);
        assertThat(((LiveEvent.Received) events.get(3)).covers()).hasValue(4);
        LiveEvent recovered =
                fixture.events(fixture.subscribe(new AfterMessage(0), ">")).get(1);
        assertThat(((LiveEvent.Received) recovered).covers()).hasValue(2);
    }

    @ParameterizedTest
    @CsvSource({"true,SYNC", "false,RESYNC"})
    void afterVeryManyOtherSubjectsHaveBeenForgottenOnlyTheIdlePositionRecovers(boolean retained, String oldStatus) {
        LiveSubscription quiet = fixture.subscribe(new LiveStart.Nothing(), "a/>");
        fixture.events(quiet);
        long last = fixture.publish(IntStream.rangeClosed(0, RecentTopics.MAX_TOPICS)
                .mapToObj(i -> LiveEngineFixture.message("other/" + i, "x", retained, DeliveryMode.PERSISTENT))
                .toList());
        fixture.clock.advance(Duration.ofMinutes(4));
        fixture.engine.evictExpired();
        assertThat(quiet.idlePosition()).hasValue(last);
        fixture.publish("a/1", "missed", false);

        assertThat(after(last, "a/>")).containsExactly("RECOVERED missed", "SYNC", "BEGUN");
        assertThat(after(0, "a/>")).contains(oldStatus);
        assertThat(after(0, "other/0*")).contains("RESYNC");
    }

    // ---- history ----

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 1000})
    void historySendsTheNewestMessagesInPublishOrder(int newest) {
        fixture.publish("a", "1", true);
        publishOnA(2, 3);

        List<String> received = fixture.eventTexts(fixture.subscribe(new LiveStart.History(newest), "a"));

        List<String> all = List.of("HISTORICAL 1", "HISTORICAL a2", "HISTORICAL a3", "BEGUN");
        assertThat(received).isEqualTo(all.subList(Math.max(0, 3 - newest), 4));
    }

    @Test
    void topicWithoutHistorySendsItsSnapshotInstead() {
        fixture.publish("a/old", "old", true);
        fixture.publishDirect("a/direct", "direct", true);
        fixture.clock.advance(Duration.ofHours(1));
        fixture.publish("a/new", "snapshot", true);
        fixture.publish("a/new", "new", false);

        assertThat(fixture.eventTexts(fixture.subscribe(new LiveStart.History(1), "a/>")))
                .containsExactlyInAnyOrder("SNAPSHOT old", "SNAPSHOT direct", "HISTORICAL new", "BEGUN")
                .endsWith("BEGUN");
    }

    // ---- restart ----

    @Test
    void restartKeepsUnexpiredHistoryAndSequenceNumbers() {
        publishOnA(1, 2);
        fixture.clock.advance(Duration.ofMinutes(2));
        publishOnA(3, 5);
        SubjectPosition third = positionOnA(3);
        fixture.clock.advance(Duration.ofMinutes(2));

        fixture.restart();
        publishOnA(6, 6);

        assertThat(recoverAfter(third))
                .containsExactly("RECOVERED a4", "RECOVERED a5", "RECOVERED a6", "SYNC", "BEGUN");
        assertThat(recoverAfter(new SubjectPosition(third.epoch(), 1))).containsExactly("RESYNC", "BEGUN");
        assertThat(after(3, ">")).containsExactly("RECOVERED a4", "RECOVERED a5", "RECOVERED a6", "SYNC", "BEGUN");
        assertThat(after(1, ">")).containsExactly("RESYNC", "BEGUN");
    }

    @Test
    void subscriberResyncsIfARestartLostTheTopicsLatestSequenceNumber() {
        fixture.publish("a", "1", true);
        SubjectPosition seen = positionOnA(1);
        fixture.publish("a", "2", false);
        fixture.clock.advance(Duration.ofHours(1));
        fixture.engine.evictExpired();
        fixture.reclaim();

        fixture.restart();

        assertThat(recoverAfter(seen)).containsExactly("SNAPSHOT 1", "RESYNC", "BEGUN");
        fixture.publish("a", "3", false);
        assertThat(recoverAfter(seen)).containsExactly("SNAPSHOT 1", "RESYNC", "BEGUN");
        assertThat(recoverAfter(positionOnA(0))).containsExactly("RECOVERED 3", "SYNC", "BEGUN");
    }

    /**
     * A message's body is not stored if nothing needs it when it is published. Such a message must stay out of the history:
     * reading it would end the subscription, and so would every retry.
     */
    @Test
    void messageWithoutContentIsLeftOutOfHistory() {
        publishOnA(1, 2);
        MessageSlot first = requireNonNull(fixture.slots.get(1L));
        fixture.engine = fixture.newEngine(fixture.executor, Inbox.Bounds.DEFAULT);
        fixture.engine.recovered(first.withBody(BodyLocation.NOT_STORED), false, true);
        fixture.engine.recovered(requireNonNull(fixture.slots.get(2L)), false, true);
        fixture.engine.recoveredThrough(2);

        assertThat(after(0, "a")).containsExactly("RESYNC", "BEGUN");
        assertThat(after(1, "a")).containsExactly("RECOVERED a2", "SYNC", "BEGUN");
    }
}
