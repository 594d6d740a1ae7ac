package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests changing or deleting the replay log while a replay is running. */
class ReplayLogModifiedTest extends ReplayFixture {
    private static final int MESSAGES = 15;

    private final ReplayLogFixture log = new ReplayLogFixture(broker);

    /** Each message is 0.1 MB, and a consumer may have one unacknowledged message. */
    @Override
    @BeforeEach
    void enableTheLog() {
        log.create(2);
        broker.createQueue("q", "t/>");
        broker.change("q", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 1L);
        for (int i = 1; i <= MESSAGES; i++) {
            broker.publish("t/" + i, i + "x".repeat(99_000));
        }
    }

    private void start() {
        start(ReplayRequest.from(new ReplayStart.Beginning()));
    }

    private List<Integer> takeNumbers(ConsumerSession session, int count) {
        return take(session, count).stream()
                .map(text -> Integer.parseInt(text.substring(0, text.indexOf('x'))))
                .toList();
    }

    private static List<Integer> numbers(int from, int to) {
        return IntStream.rangeClosed(from, to).boxed().toList();
    }

    @Test
    void deletingTheLogFailsTheReplayAndRestoresTheBacklog() {
        ConsumerSession session = broker.consume("q");
        start();
        Delivery first = next(session);

        broker.administration.deleteReplayLog(ReplayLogFixture.NAME, -1);

        await(ReplayState.FAILED);
        assertThat(status().lastFailure()).isEqualTo(ReplayFailure.LOG_MODIFIED);
        assertThat(status().failureCount()).isEqualTo(1);
        broker.acknowledge(first);
        assertThat(takeNumbers(session, MESSAGES)).isEqualTo(numbers(1, MESSAGES));
    }

    @Test
    void quotaThatTrimsUnreadMessagesFailsTheReplay() {
        ConsumerSession session = broker.consume("q");
        start();
        Delivery first = next(session);

        log.change(ReplayLogAttributes.MAX_SPOOL_USAGE, 1L);

        await(ReplayState.FAILED);
        assertThat(status().lastFailure()).isEqualTo(ReplayFailure.LOG_MODIFIED);
        broker.acknowledge(first);
        assertThat(takeNumbers(session, MESSAGES)).isEqualTo(numbers(1, MESSAGES));
    }

    @Test
    void trimmingBehindTheCursorDoesNotAffectTheReplay() {
        ConsumerSession session = broker.consume("q");
        start();
        assertThat(takeNumbers(session, 10)).isEqualTo(numbers(1, 10));

        log.change(ReplayLogAttributes.MAX_SPOOL_USAGE, 1L);
        broker.publish("t/live", "16x");

        assertThat(log.ids()).hasSize(10);
        assertThat(takeNumbers(session, 6)).isEqualTo(numbers(11, 16));
        await(ReplayState.COMPLETE);
        assertThat(status().failureCount()).isZero();
    }

    @Test
    void changesThatTrimNothingDoNotAffectTheReplay() {
        ConsumerSession session = broker.consume("q");
        start();
        assertThat(takeNumbers(session, 1)).isEqualTo(numbers(1, 1));

        log.change(ReplayLogAttributes.INGRESS_ENABLED, false);
        log.change(ReplayLogAttributes.MAX_SPOOL_USAGE, 3L);
        log.filter("none");

        assertThat(takeNumbers(session, MESSAGES - 1)).isEqualTo(numbers(2, MESSAGES));
        await(ReplayState.COMPLETE);
    }

    @Test
    void failedReplayStaysFailedAfterARestart() {
        ConsumerSession session = broker.consume("q");
        start();
        next(session);
        broker.administration.deleteReplayLog(ReplayLogFixture.NAME, -1);

        broker = broker.restarted();

        assertThat(status().state()).isEqualTo(ReplayState.FAILED);
        assertThat(status().lastFailure()).isEqualTo(ReplayFailure.LOG_MODIFIED);
        assertThat(broker.spooled("q")).isEqualTo(MESSAGES);
    }
}
