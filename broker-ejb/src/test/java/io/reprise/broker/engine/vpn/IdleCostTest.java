package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.redelivery.ExpirySweeper;
import io.reprise.broker.engine.redelivery.OverflowEvictor;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.topic.TopicName;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Counts the work of background tasks while nothing changes. Without a cache, each access to a message is a read from
 * the store.
 */
class IdleCostTest {
    private static final EndpointSettings EXPIRING = queue().with(EndpointAttributes.RESPECT_TTL_ENABLED, true);
    private static final Duration DAY = Duration.ofDays(1);
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {1});

    private final TestVpn broker = TestVpn.start(settings -> settings.withCacheBytes(0));
    private final AtomicInteger reads = new AtomicInteger();

    @BeforeEach
    void countReads() {
        broker.script.onRead(reads::incrementAndGet);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void messagesAreNotReadAgainUntilTheyExpire(int endpoints) {
        createQueuesWithAMessage(0, endpoints, EXPIRING);

        assertThat(readsInThreeIdleMinutes()).isZero();

        broker.clock.advance(DAY);
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("#DEAD_MSG_QUEUE")).isEqualTo(endpoints);
    }

    @Test
    void idleEndpointsCostTheCommitThreadNothing() throws Exception {
        createQueuesWithAMessage(0, 3, EXPIRING.with(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD));
        ExpirySweeper sweeper = new ExpirySweeper(broker.core(), broker.clock);
        OverflowEvictor evictor = new OverflowEvictor(broker.core(), Runnable::run, "overflow");
        sweeper.runOnce();

        ScriptedStore.Gate gate = broker.holdCommitter();
        try {
            broker.inBackground(() -> {
                        sweeper.runOnce();
                        evictor.runOnce();
                        return true;
                    })
                    .get(TestVpn.SOON.toSeconds(), TimeUnit.SECONDS);
            assertThat(broker.core().waitingOperations()).isZero();
        } finally {
            gate.open();
        }
    }

    @Test
    void aLaterMessageThatExpiresFirstIsFound() {
        broker.createQueue("q", EXPIRING, "t");
        publish("t", Duration.ofSeconds(1_000), 1);
        readsInThreeIdleMinutes();
        publish("t", Duration.ofSeconds(520), 1);

        broker.clock.advance(Duration.ofSeconds(520));
        broker.backgroundTasks.runAll();

        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    void anExpiredMessageInAPreparedTransactionIsNotReadUntilItReturns() {
        broker.createQueue("q", EXPIRING, "t");
        publish("t", Duration.ofSeconds(1), 1);
        broker.vpn
                .prepare(BRANCH, WorkUnit.acknowledging(next(broker.consume("q"))))
                .orThrow();
        broker.clock.advance(Duration.ofSeconds(1));

        assertThat(readsInThreeIdleMinutes()).isZero();

        broker.vpn.rollbackPrepared(BRANCH).orThrow();
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void aHeldMessageWaitsForRoomThatAPreparedTransactionHasReserved() {
        broker.createQueue("dead", queue().with(EndpointAttributes.MAX_SPOOL_USAGE, 1L), "dead");
        broker.createQueue("q", EXPIRING.with(EndpointAttributes.DEAD_MSG_QUEUE, "dead"), "t");
        broker.vpn
                .prepare(BRANCH, WorkUnit.publishing(message("dead", Duration.ZERO, 900_000)))
                .orThrow();
        publish("t", Duration.ofSeconds(1), 200_000);
        broker.clock.advance(Duration.ofSeconds(1));

        assertThat(readsInThreeIdleMinutes()).isZero();
        assertThat(broker.queueStatistics("q").heldMsgCount()).isEqualTo(1);
        assertThat(Objects.requireNonNull(broker.core().dispatch().endpoint(broker.endpointId("q")))
                        .traffic()
                        .get(Statistic.MAX_TTL_EXPIRED_TO_DMQ_FAILED_MSG_COUNT))
                .isEqualTo(1);

        broker.vpn.rollbackPrepared(BRANCH).orThrow();
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("dead")).isEqualTo(1);
    }

    @Test
    void anOverflowIsNotRetriedUntilTheDeadMessageQueueHasRoom() throws InterruptedException {
        broker.createQueue("dead", queue().with(EndpointAttributes.MAX_SPOOL_USAGE, 1L), "dead");
        broker.createQueue(
                "q",
                queue().with(EndpointAttributes.MAX_SPOOL_USAGE, 1L)
                        .with(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD)
                        .with(EndpointAttributes.DEAD_MSG_QUEUE, "dead"),
                "t");
        publish("dead", Duration.ZERO, 900_000);
        publish("t", Duration.ZERO, 600_000);
        publish("t", Duration.ZERO, 600_000);
        broker.awaitCommitter();
        broker.backgroundTasks.awaitIdle();

        assertThat(readsInThreeIdleMinutes()).isZero();

        broker.administration.purge(EndpointKind.QUEUE, "dead");
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    @Tag("bench")
    void tenTimesTheEndpointsCostAtMostTwiceAsMuchEach() {
        createQueuesWithAMessage(0, 500, EXPIRING);
        long few = idleCpuMicros();
        createQueuesWithAMessage(500, 5_000, EXPIRING);
        long many = idleCpuMicros();

        System.out.println("idle CPU per second: " + few + " us with 500 endpoints, " + many + " us with 5,000");
        assertThat(many).isLessThan(20 * few);
    }

    /** Returns the median CPU time of one round of all background tasks and alarms, without the commit thread's share. */
    private long idleCpuMicros() {
        VpnAlarmMonitor watch = new VpnAlarmMonitor(
                broker.supervisor,
                new Alarms(),
                () -> "",
                broker.clock,
                VpnAlarmMonitor.Thresholds.DEFAULTS,
                new OwnerDirectory());
        long[] nanos = new long[51];
        for (int i = 0; i < nanos.length; i++) {
            broker.clock.advance(Duration.ofSeconds(1));
            long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            broker.backgroundTasks.runAll();
            watch.runOnce();
            nanos[i] = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began;
        }
        Arrays.sort(nanos);
        return nanos[nanos.length / 2] / 1_000;
    }

    private void createQueuesWithAMessage(int from, int to, EndpointSettings settings) {
        for (int i = from; i < to; i++) {
            broker.createQueue("q" + i, settings, "t" + i);
            publish("t" + i, DAY, 1);
        }
    }

    private static Message message(String topic, Duration timeToLive, int bytes) {
        return Message.to(TopicName.of(topic))
                .ttlMillis(timeToLive.toMillis())
                .bytes(new byte[bytes])
                .build();
    }

    private void publish(String topic, Duration timeToLive, int bytes) {
        broker.publish(message(topic, timeToLive, bytes)).orThrow();
    }

    /** Skips two minutes first, in which the tasks finish the work caused by the last change. */
    private int readsInThreeIdleMinutes() {
        for (int halfMinute = 0; halfMinute < 10; halfMinute++) {
            if (halfMinute == 4) {
                reads.set(0);
            }
            broker.backgroundTasks.runAll();
            broker.clock.advance(Duration.ofSeconds(30));
        }
        return reads.get();
    }
}
