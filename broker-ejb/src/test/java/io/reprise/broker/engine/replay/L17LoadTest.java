package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the replay log's quota under load [LOG.md L17]. Publishers, XA transactions, a consumer and the background tasks run
 * concurrently while the log turns over many times. The engine asserts after each commit that the log is within its quota, and a
 * failed assertion would restart the VPN.
 */
@Timeout(120)
class L17LoadTest {
    private static final int PUBLISHERS = 3;
    private static final int MESSAGES = 400;

    private final TestVpn broker = TestVpn.start(TestVpn::withTimedMarks);

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void logNeverExceedsItsQuotaAndNoPublishIsRejected() throws Exception {
        new ReplayLogFixture(broker).create(1);
        broker.createQueue("q", "t");
        long epoch = broker.core().store().epoch();
        AtomicBoolean published = new AtomicBoolean();
        List<Future<Long>> publishers = new ArrayList<>();
        for (int i = 0; i < PUBLISHERS; i++) {
            int number = i;
            publishers.add(broker.inBackground(() -> publish(new Random(number))));
        }
        Future<Long> branches = broker.inBackground(() -> publishInBranches(new Random(9)));
        Future<Integer> consumer = broker.inBackground(() -> consume(published));
        Future<Boolean> backgroundTasks = broker.inBackground(() -> runBackgroundTasks(published));

        long maxUsageBytes = branches.get(100, TimeUnit.SECONDS);
        for (Future<Long> publisher : publishers) {
            maxUsageBytes = Math.max(maxUsageBytes, publisher.get(100, TimeUnit.SECONDS));
        }
        published.set(true);

        assertThat(maxUsageBytes)
                .as("the most that the log held")
                .isBetween(ReplayLogFixture.MB / 2, ReplayLogFixture.MB);
        assertThat(consumer.get(100, TimeUnit.SECONDS)).isEqualTo(PUBLISHERS * MESSAGES + MESSAGES / 5);
        assertThat(backgroundTasks.get(100, TimeUnit.SECONDS)).isTrue();
        assertThat(broker.core().store().epoch()).isEqualTo(epoch);
        assertThat(broker.counters().overQuota()).isZero();
        assertThat(broker.administration.replayLog().status().trimmedMsgs()).isGreaterThan(MESSAGES);
    }

    private static Message message(Random random) {
        return Message.to(TopicName.of("t"))
                .bytes(new byte[1 + random.nextInt(random.nextInt(10) == 0 ? 200_000 : 20_000)])
                .build();
    }

    private long publish(Random random) {
        long maxUsageBytes = 0;
        for (int i = 0; i < MESSAGES; i++) {
            assertThat(broker.publish(message(random))).isInstanceOf(Stored.class);
            maxUsageBytes = Math.max(maxUsageBytes, usageBytes());
        }
        return maxUsageBytes;
    }

    /** Publishes in XA branches, a fifth as many messages as each publisher. Returns the highest log usage seen. */
    private long publishInBranches(Random random) {
        long maxUsageBytes = 0;
        for (int i = 0; i < MESSAGES / 5; i++) {
            BranchId branch = new BranchId(1, new byte[] {(byte) i, (byte) (i >> 8)}, new byte[0]);
            CommitOutcome prepared = broker.vpn.prepare(branch, WorkUnit.publishing(message(random)));
            assertThat(prepared).isInstanceOf(Stored.class);
            assertThat(broker.vpn.commitPrepared(branch)).isInstanceOf(Stored.class);
            maxUsageBytes = Math.max(maxUsageBytes, usageBytes());
        }
        return maxUsageBytes;
    }

    private long usageBytes() {
        return broker.administration.replayLog().status().usageBytes();
    }

    private int consume(AtomicBoolean published) {
        ConsumerSession session = broker.consume("q");
        int consumed = 0;
        while (true) {
            boolean publishingDone = published.get();
            Delivery delivery = receive(session, TestVpn.NOW);
            if (delivery != null) {
                broker.acknowledge(delivery);
                consumed++;
            } else if (publishingDone) {
                return consumed;
            }
        }
    }

    private boolean runBackgroundTasks(AtomicBoolean published) {
        while (!published.get()) {
            broker.backgroundTasks.runAll();
        }
        return true;
    }
}
