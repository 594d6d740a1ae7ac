package io.reprise.broker.engine.live;

import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.management.PromotionPolicy;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that a direct message waits behind guaranteed messages on its topic that are undecided (neither committed nor rejected
 * yet), and the ways in which that wait ends [LOG.md L28].
 */
@Timeout(60)
class DirectBehindGuaranteedTest {
    private static final String IBM = "/Stocks/NYSE/IBM";

    private TestVpn vpn = TestVpn.start();

    @AfterEach
    void stop() {

        vpn.close();
    }

    @Test
    void directMessageQueuesBehindOneThatIsBeingForwarded() {
        var gate = vpn.holdCommitter();
        vpn.vpn.submit(WorkUnit.publishing(sized(10)));
        List<Boolean> isNextBehind = new CopyOnWriteArrayList<>();
        boolean isBehind = queueBehindUndecided(() -> isNextBehind.add(queueBehindUndecided(() -> {})));
        gate.open();

        assertThat(isBehind).isTrue();
        // A message queued while the previous one is being forwarded is processed in a later round of the commit loop.
        Awaitility.await("nothing is undecided").atMost(TestVpn.SOON).until(() -> !queueBehindUndecided(() -> {}));
        assertThat(isNextBehind).containsExactly(true);
    }

    @Test
    void aLaterGuaranteedMessageDoesNotOvertakeAWaitingDirectOne() {
        LiveSubscription live = subscribe();
        var gate = vpn.holdCommitter();
        vpn.vpn.submit(WorkUnit.publishing(sized(10)));
        vpn.vpn.live().publish(direct("direct"));
        PendingOutcome later = vpn.vpn.submit(WorkUnit.publishing(sized(20)));
        gate.open();

        assertThat(later.await()).isInstanceOf(Stored.class);
        assertThat(sizes(live, 3)).containsExactly(10, 6, 20);
    }

    private boolean queueBehindUndecided(Runnable onForward) {
        return vpn.liveStore().deferBehindGuaranteed(direct("direct"), onForward, () -> {});
    }

    @Test
    void directMessageIsDiscardedRatherThanReorderedIfTheInputQueueIsFull() {
        vpn.close();
        vpn = TestVpn.start(settings -> settings.withIntakeKib(4));
        LiveSubscription live = subscribe();
        var gate = vpn.holdCommitter();
        PendingOutcome guaranteed = vpn.vpn.submit(WorkUnit.publishing(sized(3_500)));

        vpn.vpn.live().publish(direct("direct"));
        gate.open();
        assertThat(guaranteed.await()).isInstanceOf(Stored.class);
        vpn.vpn.live().publish(direct("later"));

        assertThat(sizes(live, 2)).containsExactly(3_500, 5);
        assertThat(vpn.vpn.live().statistics().intakeDiscards()).isEqualTo(1);
    }

    @Test
    void directMessageWaitsBehindAPublishThatWaitsForReplayLogSpace() {
        vpn.close();
        vpn = TestVpn.start(settings -> settings.withReplayLogWait(TOO_LATE));
        LiveSubscription live = subscribe();
        PendingOutcome waiting = submitToFullReplayLog();

        vpn.vpn.live().publish(direct("direct"));
        vpn.awaitCommitter();
        vpn.releaseLogSpace();
        vpn.awaitCommitter();

        assertThat(waiting.await()).isInstanceOf(Stored.class);
        assertThat(sizes(live, 3)).containsExactly(900_000 - 1, 200_000 - 1, 6);
    }

    @Test
    void directMessageProceedsWhenTheWaitingPublishIsRejected() {
        vpn.close();
        vpn = TestVpn.start(settings -> settings.withReplayLogWait(Duration.ofMillis(20)));
        LiveSubscription live = subscribe();
        PendingOutcome waiting = submitToFullReplayLog();

        vpn.vpn.live().publish(direct("direct"));

        assertThat(waiting.await()).isInstanceOf(Rejected.class);
        assertThat(sizes(live, 2)).containsExactly(900_000 - 1, 6);
    }

    /** Submits a guaranteed message that has to wait for space in the replay log. */
    private PendingOutcome submitToFullReplayLog() {
        new ReplayLogFixture(vpn).create(1);
        assertThat(vpn.publish(sized(900_000 - 1))).isInstanceOf(Stored.class);
        vpn.reserveLogSpace(900_000);
        PendingOutcome waiting = vpn.vpn.submit(WorkUnit.publishing(sized(200_000 - 1)));
        vpn.awaitCommitter();
        return waiting;
    }

    @Test
    void publisherUnderBackPressureIsUnblockedWhenTheVpnCloses() throws Exception {
        vpn.close();
        vpn = TestVpn.start(settings -> settings.withPromotionKib(4).withPublishTimeout(Duration.ofMinutes(10)));
        vpn.createQueue("q", IBM);
        vpn.administration.changeVpn(
                vpn.administration.vpn().settings().with(VpnAttributes.PROMOTION_POLICY, PromotionPolicy.BACKPRESSURE),
                -1);
        var gate = vpn.holdCommitter();
        vpn.vpn.live().publish(direct("x".repeat(3_000)));
        Thread[] publisher = new Thread[1];
        Future<Boolean> blocked = vpn.inBackground(() -> {
            publisher[0] = Thread.currentThread();
            vpn.vpn.live().publish(direct("x".repeat(3_000)));
            return true;
        });
        Awaitility.await().until(() -> publisher[0] != null && publisher[0].getState() == Thread.State.TIMED_WAITING);

        vpn.core().close(new Rejected(ErrorCode.VPN_DOWN, "the end"));

        assertThat(blocked.get(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
        gate.open();
    }

    private LiveSubscription subscribe() {
        return vpn.vpn
                .live()
                .subscribe(
                        LiveRequest.of(List.of(TopicFilter.ofDirectSubscriber(IBM)), new LiveStart.Snapshot(), "test"),
                        () -> {});
    }

    /** Waits for the given number of messages, and returns their body sizes in order. */
    private static List<Integer> sizes(LiveSubscription live, int messages) {
        List<Integer> sizes = new ArrayList<>();
        Awaitility.await().atMost(TestVpn.SOON).until(() -> {
            LiveEvent next = live.poll();
            if (next instanceof LiveEvent.Received received) {
                sizes.add(received.message().message().body().length);
            }
            return sizes.size() == messages;
        });
        return sizes;
    }

    private static Message sized(int bytes) {
        return Message.to(TopicName.of(IBM)).bytes(new byte[bytes]).build();
    }

    private static Message direct(String text) {
        return Message.to(TopicName.of(IBM))
                .deliveryMode(DeliveryMode.DIRECT)
                .text(text)
                .build();
    }
}
