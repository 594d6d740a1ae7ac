package io.reprise.broker.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.SteadyState;
import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.engine.maintenance.IndexPager;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.store.EntrySegment;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a replay log whose index is paged out. Message n has the id n, and counts 1,000 bytes [LOG.md L54, L55]. */
class L54PagedIndexTest extends ReplayFixture {
    private static final int BLOCKS_PER_SEGMENT = 2;
    private static final int SEGMENTS = 4;
    private static final int MESSAGES = SEGMENTS * BLOCKS_PER_SEGMENT * CommitBlock.ENTRIES + 100;

    private long sent;

    @BeforeEach
    void keepNoHistory() {
        broker.withoutHistory();
    }

    @Test
    void opensWithoutReadingTheSegmentsAndReplaysEveryMessage() {
        fillAndRestart();

        assertThat(broker.script.indexReaders).isEmpty();
        assertThat(log().status().oldestMsgId()).isEqualTo(1);
        assertThat(log().before(3_001, 1_000))
                .extracting(LoggedMessage::msgId)
                .startsWith(3_000L)
                .endsWith(2_001L);
        subscribe();
        start(ReplayRequest.from(new ReplayStart.Beginning()));
        assertThat(drainNumbers()).isEqualTo(numbers(1, MESSAGES));
        assertThat(segments()).isEqualTo(SEGMENTS);
    }

    @Test
    void lateJoinerGetsAllOfAFullLogBesideALiveSender() {
        broker.administration.deleteReplayLog(ReplayLogs.NAME, -1);
        try (SteadyState week = new SteadyState(broker, broker.administration, 1)) {
            pageOut();
            assertThat(segments()).isPositive();
            long oldest = week.oldest();
            broker.administration.addSubscription(EndpointKind.QUEUE, "q", TopicFilter.of(SteadyState.ALL_TOPICS));

            start(ReplayRequest.from(new ReplayStart.Beginning()));
            week.sendLive(400);
            List<Long> received = new ArrayList<>(drainNumbers());
            long last = week.awaitSent();
            received.addAll(drainNumbers());

            assertThat(received).isEqualTo(numbers(oldest, last));
        }
    }

    @Test
    void copiesOfPagedMessagesOutliveARestartAndTheLog() {
        fillAndRestart();
        subscribe();
        start(ReplayRequest.from(
                new ReplayStart.AfterMessage(new ReplicationGroupMsgId(broker.originBits(), MESSAGES - 200))));
        await(ReplayState.PENDING_COMPLETE);
        broker = broker.restarted();

        broker.administration.deleteReplayLog(ReplayLogs.NAME, -1);
        maintain();

        assertThat(drainNumbers()).isEqualTo(numbers(MESSAGES - 199, MESSAGES));
        maintain();
        assertThat(broker.rows().checkpointRows(EntrySegment.class)).isEmpty();
        assertThat(broker.rows().log()).hasSizeLessThan(CommitBlock.ENTRIES);
    }

    @Test
    void lowerQuotaCutsExactlyWithinASegmentAndSurvivesARestart() {
        fillAndRestart();

        setQuota(2);

        assertThat(broker.script.indexReaders).hasSize(1);
        assertThat(log().status().oldestMsgId()).isEqualTo(MESSAGES - 1_799);
        broker = broker.restarted();
        maintain();
        assertThat(new ReplayLogFixture(broker).ids()).isEqualTo(numbers(MESSAGES - 1_799, MESSAGES));
        assertThat(broker.rows().log())
                .filteredOn(entry -> entry.firstMsgId() > 0)
                .hasSize(1_800);
    }

    @Test
    void fullLogIsTrimmedThroughItsSegmentsWithoutAReadOnTheCommitThread() {
        setQuota(5);
        fillAndRestart();

        for (int round = 0; round < 8; round++) {
            pageOut();
            send(700);
            assertThat(log().status().oldestMsgId()).isEqualTo(sent - 4_499);
        }

        assertThat(segments()).isPositive();
        assertThat(broker.script.indexReaders).isNotEmpty().noneMatch(thread -> thread.contains("committer"));
    }

    @Test
    void sendsUseTheRestOfTheQuotaWhileTheIndexCannotBeRead() {
        setQuota(5);
        fillAndRestart();
        broker.rows().failReads(true);

        send(5_000 - MESSAGES);

        assertUnavailable(() -> broker.publish("s/1", "beyond the quota").orThrow());
        assertUnavailable(() -> setQuota(2));
        assertUnavailable(() -> log().trimOlderThan(Instant.EPOCH));
        assertUnavailable(() -> log().after(0, 1));
        assertThat(log().status().messages()).isEqualTo(5_000);
        broker.rows().failReads(false);
        send(1);
        assertThat(log().status().messages()).isEqualTo(4_500);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unloggedMessageInASegmentIsDeliveredAndThenReclaimed(boolean restartsInBetween) {
        new ReplayLogFixture(broker).filter("s/>");
        broker.publish("t/1", "waiting").orThrow();
        long commitNo = broker.lastCommitNo();
        fillAndRestart();

        assertThat(broker.drain(broker.consume("q"))).containsExactly("waiting");
        assertThat(broker.script.indexReaders).isEmpty();
        broker = restartsInBetween ? broker.restarted() : broker;
        maintain();

        assertThat(broker.rows().readEntry(commitNo)).isEmpty();
        assertThat(segments()).isEqualTo(SEGMENTS);
    }

    @Test
    void largeBodyInASegmentSurvivesTheSweepOfANewOwner() {
        broker.publish("s/1", "x".repeat(400_000)).orThrow();
        fillAndRestart();

        maintain();

        assertThat(broker.rows().uploadedBytes()).isGreaterThan(400_000);
        assertThat(log().message(1).orElseThrow().body()).hasSize(400_000);
    }

    @Test
    void erasureRewritesAnEntryInASegment() {
        broker.publish("s/1", "Gone4711" + " ".repeat(50_000)).orThrow();
        fillAndRestart();
        long storedBytes = broker.storage().storedBytes();

        Erasures erasures = broker.replay().erasures(Caller.management(Broker.DEFAULT_VPN));
        String job = erasures.start(new ErasureCriteria("", "", List.of("1")), false, "ann")
                .id();
        Awaitility.await()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofMinutes(1))
                .until(() -> {
                    maintain();
                    return erasures.find(job).orElseThrow().state() == ErasureState.COMPLETE;
                });
        maintain();
        broker = broker.restarted();

        assertThat(broker.rows().dump().contains("Gone4711")).isFalse();
        assertThat(segments()).isEqualTo(SEGMENTS);
        assertThat(broker.storage().storedBytes()).isLessThan(storedBytes - 40_000);
    }

    @Test
    void ageLimitScrubsAnUnloggedNeighbourInASegment() {
        new ReplayLogFixture(broker).filter("s/>");
        broker.vpn
                .commit(WorkUnit.publishing(TestVpn.message("t/1", "Gone4711"))
                        .publish(TestVpn.message("s/1", " ".repeat(5_000))))
                .orThrow();
        broker.drain(broker.consume("q"));
        fillAndRestart();
        assertThat(broker.rows().dump().contains("Gone4711")).isTrue();

        broker.change("q", EndpointAttributes.MAX_MSG_AGE, 60L);
        broker.clock.advance(Duration.ofSeconds(100));
        maintain();

        assertThat(broker.rows().dump().contains("Gone4711")).isFalse();
        assertThat(segments()).isEqualTo(SEGMENTS);
        assertThat(broker.core().entries().unscrubbed(0, MESSAGES / 2, 1)).isEmpty();
    }

    @Test
    void damagedSummaryIsRebuilt() {
        fillAndRestart();
        broker.rows().checkpointRows(EntrySegment.class).get(0).content()[3] ^= 1;

        broker = broker.restarted();

        assertThat(segments()).isEqualTo(SEGMENTS - 1);
        assertThat(new ReplayLogFixture(broker).ids()).isEqualTo(numbers(1, MESSAGES));
        pageOut();
        broker = broker.restarted();
        assertThat(segments()).isEqualTo(SEGMENTS);
    }

    @Test
    void backgroundTaskPagesOutWholeSegments() {
        send(2 * MESSAGES);

        maintain();

        assertThat(broker.rows().checkpointRows(EntrySegment.class))
                .extracting(EntrySegment::endCommitNo)
                .containsExactly(8_192L);
    }

    private static void assertUnavailable(Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.DATABASE_UNAVAILABLE));
    }

    private void fillAndRestart() {
        send(MESSAGES);
        pageOut();
        broker.script.indexReaders.clear();
        broker = broker.restarted();
        assertThat(segments()).isEqualTo(SEGMENTS);
    }

    private void send(int count) {
        for (int i = 0; i < count; i++) {
            String number = Long.toString(++sent);
            broker.publish("s/1", number + " ".repeat(997 - number.length())).orThrow();
        }
    }

    private void pageOut() {
        maintain();
        long tailFrom = Objects.requireNonNull(broker.rows().checkpoint()).tailFrom();
        new IndexPager(broker.core(), new AtomicLong(tailFrom), BLOCKS_PER_SEGMENT).runOnce();
        maintain();
    }

    private void maintain() {
        for (int round = 0; round < 6; round++) {
            broker.clock.advance(Duration.ofSeconds(5));
            broker.backgroundTasks.runAll();
        }
    }

    private void subscribe() {
        broker.administration.addSubscription(EndpointKind.QUEUE, "q", TopicFilter.of("s/>"));
    }

    private List<Long> drainNumbers() {
        return drainReplay().stream().map(text -> Long.valueOf(text.strip())).toList();
    }

    private static List<Long> numbers(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    private void setQuota(long megabytes) {
        new ReplayLogFixture(broker).change(ReplayLogAttributes.MAX_SPOOL_USAGE, megabytes);
    }

    private int segments() {
        return broker.core().paging().segments();
    }

    private ReplayLog log() {
        return broker.administration.replayLog();
    }
}
