package io.reprise.broker.engine.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.management.Retention;
import io.reprise.broker.model.spi.management.Retention.Keeper;
import io.reprise.broker.model.spi.management.Retention.Limit;
import io.reprise.broker.model.spi.management.Retention.LogReach;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgeLimitTest {

    private static final String DEAD = EndpointName.DEAD_MESSAGE_QUEUE.text();

    private TestVpn broker = TestVpn.start().withoutHistory();

    @BeforeEach
    void createLogAndQueue() {
        log().create(1);
        broker.createQueue("q", TestVpn.queue().with(EndpointAttributes.RESPECT_TTL_ENABLED, true), "kept");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private ReplayLogFixture log() {
        return new ReplayLogFixture(broker);
    }

    private void limitLog(long seconds) {
        log().change(ReplayLogAttributes.MAX_MSG_AGE, seconds);
    }

    private void pass(long seconds) {
        broker.clock.advance(Duration.ofSeconds(seconds));
        broker.backgroundTasks.runAll();
    }

    private Retention.OldestMessage oldest() {
        return new OldestMessageFinder(broker.core()).find();
    }

    private List<AlarmCode> alarms() {
        return broker.checkAlarms().stream()
                .filter(alarm -> alarm.cleared().isEmpty())
                .map(AlarmView::code)
                .toList();
    }

    @Test
    void idleLogLosesItsOldMessagesAndQueuesKeepTheirs() {
        limitLog(100);
        broker.publish("kept", "old").orThrow();
        pass(60);
        broker.publish("kept", "young").orThrow();
        pass(40);
        assertThat(log().texts()).containsExactly("old", "young");

        pass(1);

        assertThat(log().texts()).containsExactly("young");
        assertThat(broker.drain(broker.consume("q"))).containsExactly("old", "young");
    }

    @Test
    void messagesThatAgedDuringDowntimeAreTrimmed() {
        limitLog(100);
        broker.publish("t", "old").orThrow();
        broker.clock.advance(Duration.ofDays(2));
        broker = broker.restarted();

        pass(0);

        assertThat(log().texts()).isEmpty();
    }

    @Test
    void deadLettersAgeFromTheirArrivalAndANewLimitCoversThem() {
        broker.change("q", EndpointAttributes.MAX_TTL, 500L);
        WorkUnit many = new WorkUnit();
        IntStream.range(0, 1_200).forEach(i -> many.publish(TestVpn.message("kept", "first")));
        broker.vpn.commit(many).orThrow();
        pass(50);
        broker.publish("kept", "second").orThrow();
        pass(451);
        pass(50);
        broker.change(DEAD, EndpointAttributes.MAX_MSG_AGE, 100L);
        pass(50);
        assertThat(broker.spooled(DEAD)).isEqualTo(1_201);

        pass(1);

        assertThat(broker.queueStatistics(DEAD).expiredMsgs()).isEqualTo(1_200);
        broker = broker.restarted();
        assertThat(broker.spooled(DEAD)).isOne();
        pass(50);
        assertThat(broker.spooled(DEAD)).isZero();
    }

    @Test
    void messageInFlightIsDeletedOnlyAfterItReturns() {
        broker.change("q", EndpointAttributes.MAX_MSG_AGE, 10L);
        try (ConsumerSession session = broker.consume("q")) {
            broker.publishAndReceive(session, "kept", "taken");
            broker.publish("kept", "waiting").orThrow();
            pass(11);
            assertThat(broker.messageIdsOn("q")).containsExactly(1L);
        }

        await().untilAsserted(() -> {
            pass(0);
            assertThat(broker.spooled("q")).isZero();
        });
        assertThat(broker.spooled(DEAD)).isZero();
    }

    /** The sizes put the commit's bodies into its row, and into an upload. */
    @ParameterizedTest
    @ValueSource(ints = {5_000, 400_000})
    void trimmedBytesLeaveARowThatIsStillNeeded(int neighbourBytes) {
        String neighbour = "x".repeat(neighbourBytes);
        broker.createQueue("slow", "slow");
        broker.vpn
                .commit(WorkUnit.publishing(TestVpn.message("t", "trimmed"))
                        .publish(TestVpn.message("slow", "consumed"))
                        .publish(TestVpn.message("kept", neighbour)))
                .orThrow();
        limitLog(100);
        assertThat(storedAfter(99)).contains("trimmed");
        broker = broker.restarted();

        assertThat(storedAfter(60)).doesNotContain("trimmed").contains("consumed");

        broker.drain(broker.consume("slow"));
        assertThat(storedAfter(60)).doesNotContain("consumed");
        broker = broker.restarted();
        assertThat(broker.drain(broker.consume("q"))).containsExactly(neighbour);
    }

    @Test
    void deletedDeadLetterLeavesTheNewestRowsOfAnIdleLog() {
        log().change(ReplayLogAttributes.INGRESS_ENABLED, false);
        broker.change("q", EndpointAttributes.MAX_TTL, 1L);
        broker.change(DEAD, EndpointAttributes.MAX_MSG_AGE, 100L);
        broker.publish("kept", "letter").orThrow();
        assertThat(storedAfter(90)).contains("letter");

        assertThat(storedAfter(60)).doesNotContain("letter");
    }

    /** Lets time pass, and returns the bodies in the log and its uploads. */
    private String storedAfter(long seconds) {
        broker.backgroundTasks.runFor(Duration.ofSeconds(seconds), broker.clock);
        InMemoryVpnStore rows = broker.rows();
        Stream<byte[]> uploads = rows.log().stream()
                .flatMap(row -> EntryCodec.decode(row.head()).messages().stream())
                .flatMap(slot -> Stream.ofNullable(slot.body().upload()))
                .distinct()
                .flatMap(upload -> Stream.ofNullable(rows.readUpload(upload, 0, (int) rows.uploadLength(upload))));
        return Stream.concat(rows.log().stream().flatMap(row -> Stream.ofNullable(row.body())), uploads)
                .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).replaceAll("x+", "x"))
                .collect(Collectors.joining());
    }

    @Test
    void oldestMessageNamesWhatKeepsIt() {
        assertThat(oldest()).isEqualTo(Retention.OldestMessage.NONE);
        broker.change("q", EndpointAttributes.MAX_TTL, 50L);
        broker.vpn
                .commit(WorkUnit.publishing(TestVpn.message("t", "logged")).publish(TestVpn.message("kept", "queued")))
                .orThrow();
        long published = broker.clock.millis();
        pass(20);
        assertThat(oldest()).isEqualTo(new Retention.OldestMessage(1, published, 20, Keeper.REPLAY_LOG, "log"));

        limitLog(10);
        pass(0);
        assertThat(oldest()).isEqualTo(new Retention.OldestMessage(2, published, 20, Keeper.QUEUE, "q"));

        pass(40);
        assertThat(oldest()).isEqualTo(new Retention.OldestMessage(2, published, 60, Keeper.QUEUE, DEAD));
    }

    @Test
    void preparedTransactionKeepsItsMessage() {
        broker.reserveLogSpace(100);

        assertThat(oldest().keeper()).isEqualTo(Keeper.TRANSACTION);
    }

    @Test
    void alarmLastsWhileTheQuotaTrimsBeforeTheAge() {
        limitLog(3_600);
        broker.publish("t", "x".repeat(499_999)).orThrow();
        pass(10);
        assertThat(alarms()).isEmpty();
        assertThat(LogReaches.of(broker.core())).isEqualTo(new LogReach(10, 108, Limit.QUOTA));

        broker.publish("t", "x".repeat(499_999)).orThrow();
        pass(120);
        assertThat(alarms()).containsExactly(AlarmCode.REPLAY_LOG_TOO_SMALL);

        log().change(ReplayLogAttributes.MAX_SPOOL_USAGE, 100L);
        assertThat(alarms()).isEmpty();
        assertThat(LogReaches.of(broker.core())).isEqualTo(new LogReach(120, 3_600, Limit.AGE));
    }
}
