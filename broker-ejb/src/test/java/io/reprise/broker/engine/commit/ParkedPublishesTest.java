package io.reprise.broker.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.FilterSet;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests publishes that are parked until the replay log has space. The {@link Committer} thread retries them. The log's quota is 1
 * MB, and each test sets how much of it is free.
 */
class ParkedPublishesTest {
    private static final int QUOTA_BYTES = 1_000_000;
    private static final long WAIT_NANOS = 3_600_000_000_000L;

    private final VpnState state = new VpnState();
    private final EndpointDirectory directory = new EndpointDirectory();
    private final CommitCounters counters = new CommitCounters();
    private final Intake intake = new Intake(
            1_024,
            64,
            new DeliveryMarkQueue(Duration.ZERO, Duration.ofSeconds(1)),
            new OperationTimeouts((delay, task) -> {}),
            new MemoryBudget(0, task -> {}));
    private final List<Long> reportedOverQuota = new ArrayList<>();
    private final CommitListener listener = new CommitListener() {
        @Override
        public void committed(long nanos, int operations, int messages, int bytes) {}

        @Override
        public void logOverQuota(long messages) {
            reportedOverQuota.add(messages);
        }
    };

    private final ReplayLogQuota logQuota = new ReplayLogQuota(state, directory);
    private final ParkedPublishes parked =
            new ParkedPublishes(logQuota, intake, counters, listener, WAIT_NANOS, 3 * QUOTA_BYTES);

    @BeforeEach
    void createLog() {
        directory.putReplayLog(new ReplayLogConfig(
                "log",
                ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)),
                1,
                0,
                FilterSet.of(List.of())));
    }

    private static List<EncodedMessage> message(int sizeBytes, @Nullable String publisher, long sequence) {
        var builder = Message.to(TopicName.of("t")).bytes(new byte[sizeBytes - 1]);
        if (publisher != null) {
            builder.publisher(new PublisherStamp(publisher, sequence));
        }
        return List.of(EncodedMessage.of(builder.build()));
    }

    private Operation park(int sizeBytes, @Nullable String publisher) {
        List<EncodedMessage> messages = message(sizeBytes, publisher, 1);
        Operation operation =
                new FunctionOperation(64 + messages.get(0).entryBytes(), (decided, draft) -> true, 10_000);
        operation.take();
        parked.park(operation, messages);
        return operation;
    }

    /** Removes and returns the operations that were queued for a retry, in order. */
    private List<Operation> drainRetries() {
        List<Operation> retries = new ArrayList<>();
        for (Operation next = intake.poll(); next != null; next = intake.poll()) {
            retries.add(next);
        }
        return retries;
    }

    private static long now() {
        return System.nanoTime();
    }

    @Test
    void committerWaitsIndefinitelyWhenNoPublishWaitsForSpace() {
        assertThat(parked.nanosUntilDue(now())).isEqualTo(Long.MAX_VALUE);
        assertThat(parked.isBehindAnother(message(10, null, 1))).isFalse();
    }

    @Test
    void publishesThatFitTogetherAreRetriedFirstAndTheRestLater() {
        Operation first = park(600_000, "a");
        Operation second = park(600_000, "b");
        Operation third = park(300_000, "c");
        assertThat(parked.nanosUntilDue(now())).isZero();

        parked.retryOrExpire(now());
        assertThat(drainRetries()).containsExactly(first, third);

        parked.retryOrExpire(now());
        assertThat(drainRetries()).containsExactly(second);
        assertThat(parked.nanosUntilDue(now())).isEqualTo(Long.MAX_VALUE);
    }

    /** Otherwise the committer would spin on the blocked publish instead of waiting. */
    @Test
    void publishBehindOneThatDoesNotFitDoesNotWakeTheCommitter() {
        reserveLogSpace(500_000);
        park(600_000, null);
        Operation behind = park(10, null);

        assertThat(parked.nanosUntilDue(now())).isPositive();
        parked.retryOrExpire(now());
        assertThat(drainRetries()).isEmpty();
        assertThat(parked.isBehindAnother(message(10, null, 2))).isTrue();
        assertThat(parked.isBehindAnother(message(10, "named", 2))).isFalse();

        parked.retryOrExpire(now() + WAIT_NANOS + 1);
        assertThat(behind.await())
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.REPLAY_LOG_QUOTA_EXCEEDED));
        assertThat(counters.overQuota()).isEqualTo(2);
        parked.reportRejections();
        parked.reportRejections();
        assertThat(reportedOverQuota).containsExactly(2L);
        assertThat(parked.isBehindAnother(message(10, null, 2))).isFalse();
    }

    @Test
    void failedRetryDoesNotExtendTheDeadline() {
        Operation operation = park(600_000, null);
        parked.retryOrExpire(now());
        assertThat(drainRetries()).containsExactly(operation);
        reserveLogSpace(500_000);
        long later = now() + WAIT_NANOS;

        parked.park(operation, message(600_000, null, 1));
        parked.retryOrExpire(later);

        assertThat(operation.await()).isInstanceOf(Rejected.class);
    }

    @Test
    void parkedPublishIsRetriedAtOnceWhenTheReplayLogIsDeleted() {
        reserveLogSpace(500_000);
        Operation operation = park(600_000, null);
        directory.putReplayLog(null);
        assertThat(parked.nanosUntilDue(now())).isZero();

        parked.retryOrExpire(now());

        assertThat(drainRetries()).containsExactly(operation);
    }

    @Test
    void publishBeyondTheParkingLimitIsRejectedAtOnce() {
        reserveLogSpace(999_999);
        park(900_000, "a");
        park(900_000, "b");
        park(900_000, "c");

        assertThat(park(900_000, "d").await()).isInstanceOf(Rejected.class);
        assertThat(counters.overQuota()).isEqualTo(1);
    }

    /** Reserves the given number of bytes of the log for a prepared branch. */
    private void reserveLogSpace(int bytes) {
        PreparedBranches.reserve(state, bytes);
    }
}
