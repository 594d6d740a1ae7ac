package io.reprise.broker.engine.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.engine.store.InMemoryVpnStore.Fault;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.history.MessageHistory;
import io.reprise.broker.model.history.MessageHistoryPage;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.history.MessageHistoryQuery.Key;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.store.MessageHistoryBlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MessageHistoryStorageTest extends HistoryFixture {

    private List<MessageHistoryBlock> blocks() {
        return broker.rows().messageHistory().list(0, Long.MAX_VALUE, false, Integer.MAX_VALUE);
    }

    private long storedBytes() {
        return blocks().stream()
                .mapToLong(block ->
                        block.idHashes().length + broker.rows().messageHistory().content(block.startOffset()).length)
                .sum();
    }

    private void publishBatch(String prefix, int count) {
        WorkUnit unit = new WorkUnit();
        for (int i = 0; i < count; i++) {
            unit.publish(order(prefix + i).messageId("m".repeat(200)).build());
        }
        broker.vpn.commit(unit).orThrow();
    }

    @Test
    void isOffByDefaultAndThenAddsNothingToTheLog() {
        try (TestVpn plain = TestVpn.start()) {
            plain.publish("t", "x").orThrow();

            assertThat(plain.entriesFrom(1))
                    .flatMap(head -> head.effects())
                    .noneMatch(Effect.HistoryNotes.class::isInstance);
            assertThatThrownBy(() -> plain.administration.messageHistory(MessageHistoryQuery.msgId(1)))
                    .isInstanceOf(BrokerException.class)
                    .hasMessageContaining("maxMsgHistoryUsage");
        }
    }

    @Test
    void aNewOwnerCopiesWhatTheFormerHadNotAndNothingTwice() {
        publish(order("a"));
        broker.backgroundTasks.runCheckpoint();
        fail("q", "no ledger");
        int blocksBefore = blocks().size();

        broker = broker.restarted();
        assertThat(blocks()).hasSize(blocksBefore);
        consumeAll("q");

        assertThat(history("a").summary()).isEqualTo("Published, failed, acknowledged");
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void aFailedWriteNeitherLosesNorRepeatsAnEvent(Fault fault) {
        publish(order("a"));
        broker.rows().failNext(Call.WRITE_HISTORY, fault);
        broker.backgroundTasks.runCheckpoint();
        assertThat(broker.rows().willFail(Call.WRITE_HISTORY)).isFalse();

        consumeAll("q");

        assertThat(history("a").summary()).isEqualTo("Published, acknowledged");
    }

    @Test
    void entriesAreReclaimedOnlyAfterTheyWereCopied() {
        configure(Map.of("cacheExpireTime", 0));
        publish(order("a"));
        long commitNo = broker.lastCommitNo();
        consumeAll("q");
        publishFiller();

        broker.rows().failAlways(Call.WRITE_HISTORY, true);
        broker.backgroundTasks.runAll();
        assertThat(broker.rows().readHeads(commitNo, commitNo)).hasSize(1);
        broker.rows().failAlways(Call.WRITE_HISTORY, false);
        broker.backgroundTasks.runAll();
        assertThat(broker.rows().readHeads(commitNo, commitNo)).isEmpty();

        broker = broker.restarted();
        assertThat(history("a").summary()).isEqualTo("Published, acknowledged");
    }

    @Test
    void aHistoryThatCannotBeWrittenHoldsUpCheckpointsForFiveMinutesAndThenReportsAGap() {
        configure(Map.of("cacheExpireTime", 0));
        publish(order("before"));
        broker.backgroundTasks.runCheckpoint();
        publish(order("lost"));
        long commitNo = broker.lastCommitNo();
        consumeAll("q");
        publishFiller();
        broker.rows().failAlways(Call.WRITE_HISTORY, true);
        broker.backgroundTasks.runAll();
        broker.clock.advance(Duration.ofSeconds(299));
        broker.backgroundTasks.runAll();
        assertThat(broker.rows().readHeads(commitNo, commitNo)).hasSize(1);
        assertThat(alarms()).doesNotContain("MESSAGE_HISTORY_INCOMPLETE");

        broker.clock.advance(Duration.ofSeconds(1));
        broker.backgroundTasks.runAll();

        assertThat(broker.rows().readHeads(commitNo, commitNo)).isEmpty();
        broker.rows().failAlways(Call.WRITE_HISTORY, false);
        publish(order("after"));
        assertThat(find(MessageHistoryQuery.correlationId("lost"))).isEmpty();
        assertThat(history("before").summary()).isEqualTo("Published, queued");
        assertThat(history("after").summary()).isEqualTo("Published, queued");
        assertThat(alarms()).contains("MESSAGE_HISTORY_INCOMPLETE");
        broker.clock.advance(Duration.ofHours(24));
        assertThat(alarms()).doesNotContain("MESSAGE_HISTORY_INCOMPLETE");
    }

    @Test
    void aLongOutageThatAlsoStopsCheckpointsLosesNoEvent() {
        publish(order("a"));
        List<Call> writes = List.of(Call.WRITE_HISTORY, Call.WRITE_CHECKPOINT);
        writes.forEach(call -> broker.rows().failAlways(call, true));
        broker.backgroundTasks.runCheckpoint();
        broker.clock.advance(Duration.ofMinutes(10));
        broker.backgroundTasks.runCheckpoint();

        writes.forEach(call -> broker.rows().failAlways(call, false));
        broker.backgroundTasks.runCheckpoint();

        assertThat(history("a").summary()).isEqualTo("Published, queued");
        assertThat(alarms()).doesNotContain("MESSAGE_HISTORY_INCOMPLETE");
    }

    private List<String> alarms() {
        return broker.checkAlarms().stream().map(alarm -> alarm.code().name()).toList();
    }

    @Test
    void staysWithinItsQuotaAndCountsInTheStorageMetrics() {
        for (int batch = 0; batch < 30; batch++) {
            publishBatch(batch + "-", 250);
            broker.backgroundTasks.runCheckpoint();
            assertThat(storedBytes()).isLessThanOrEqualTo(1_000_000);
        }

        assertThat(storedBytes()).isGreaterThan(800_000);
        assertThat(find(MessageHistoryQuery.correlationId("0-0"))).isEmpty();
        assertThat(history("29-249").summary()).isEqualTo("Published, queued");
        assertThat(broker.storage().storedBytes()
                        - broker.core().entries().storage().storedBytes())
                .isBetween(storedBytes(), 1_000_000L);
    }

    /** These are the sizes that docs/finding-messages.md states. */
    @ParameterizedTest
    @CsvSource({"1, 230, 280", "100, 170, 220"})
    void aConsumedMessageTakesTheDocumentedSpace(int messagesPerBlock, int minBytes, int maxBytes) {
        int count = 200;
        try (var flow = broker.bind("q");
                ConsumerSession session = flow.openSession()) {
            for (int n = 1; n <= count; n++) {
                publish(order(UUID.randomUUID().toString()).messageId("ID:" + UUID.randomUUID()));
                broker.acknowledge(TestVpn.next(session));
                if (n % messagesPerBlock == 0) {
                    broker.backgroundTasks.runCheckpoint();
                }
            }
        }

        long chargedBytes = blocks().stream()
                .mapToLong(block -> block.endOffset() - block.startOffset())
                .sum();
        assertThat(chargedBytes / count).isBetween((long) minBytes, (long) maxBytes);
    }

    @Test
    void forgetsOldEventsAndStillFindsLaterOnesByTheBrokersId() {
        configure(Map.of("msgHistoryExpireTime", 60));
        long msgId = publish(order("a"));
        broker.backgroundTasks.runAll();
        broker.clock.advance(Duration.ofSeconds(61));
        broker.backgroundTasks.runAll();
        assertThat(blocks()).isEmpty();

        broker = broker.restarted();
        consumeAll("q");

        assertThat(find(MessageHistoryQuery.correlationId("a"))).isEmpty();
        assertThat(find(MessageHistoryQuery.msgId(msgId)))
                .extracting(MessageHistory::summary)
                .containsExactly("Acknowledged");
    }

    @Test
    void switchingItOffDeletesIt() {
        for (int i = 0; i < 250; i++) {
            publish(order("a"));
            broker.backgroundTasks.runCheckpoint();
        }
        assertThat(blocks()).hasSize(250);

        configure(Map.of("maxMsgHistoryUsage", 0));
        publish(order("while off"));
        broker.backgroundTasks.runAll();

        assertThat(blocks()).isEmpty();
        configure(Map.of("maxMsgHistoryUsage", 1));
        assertThat(find(MessageHistoryQuery.correlationId("while off"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 5, 1100", "7, 5, 160", "100, 0, 1100"})
    void pagesListEachMatchOnceNewestFirst(int limit, int seconds, int minPages) {
        List<Long> expected = new ArrayList<>();
        for (int i = 0; i < 1_100; i++) {
            expected.add(0, publish(order("same")));
            broker.backgroundTasks.runCheckpoint();
        }
        expected.add(0, publish(order("same")));
        publish(order("other"));
        expected.add(0, publish(order("same")));

        List<Long> found = new ArrayList<>();
        var query = new MessageHistoryQuery(Key.CORRELATION_ID, "same", 0, limit, Duration.ofSeconds(seconds));
        int pages = 0;
        MessageHistoryPage page;
        do {
            page = broker.administration.messageHistory(query);
            assertThat(page.timedOut()).isEqualTo(seconds == 0 && page.resumeAt() != 0);
            page.histories().forEach(history -> found.add(history.msgId()));
            query = query.resumingAt(page.resumeAt());
            pages++;
        } while (page.resumeAt() != 0);

        assertThat(found).isEqualTo(expected);
        assertThat(pages).isGreaterThanOrEqualTo(minPages - 2);
    }

    @Test
    void aDamagedBlockLosesOnlyItsOwnEvents() {
        publish(order("a"));
        broker.backgroundTasks.runCheckpoint();
        publish(order("a"));

        broker.rows().messageHistory().content(blocks().get(0).startOffset())[5] ^= 1;

        assertThat(history("a").msgId()).isEqualTo(2);
    }

    private void publishFiller() {
        for (int i = 0; i < 600; i++) {
            broker.publish("unrouted", "filler").orThrow();
        }
    }
}
