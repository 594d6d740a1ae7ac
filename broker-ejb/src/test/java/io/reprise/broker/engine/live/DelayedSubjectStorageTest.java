package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ExpectsBackgroundError;
import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the storage of delayed topic messages that match no endpoint, and are kept only for topic subscribers and as retained
 * messages.
 */
class DelayedSubjectStorageTest {
    private static final TopicName SUBJECT = TopicName.of("a");

    private TestVpn broker = TestVpn.start(settings -> settings.withCacheBytes(0));

    @AfterEach
    void close() {
        broker.close();
    }

    private void publishDelayed() {
        broker.vpn
                .commit(WorkUnit.publishing(Message.to(SUBJECT)
                        .text("due")
                        .retained(true)
                        .deliveryTimeMillis(
                                broker.clock.millis() + Duration.ofHours(1).toMillis())
                        .build()))
                .orThrow();
    }

    private LiveSubscription subscribe(LiveStart start) {
        LiveSubscription subscription =
                broker.vpn.live().subscribe(LiveRequest.of(List.of(TopicFilter.of("a")), start, "test"), () -> {});
        // Waits until the subscription is active: one thread handles both requests, in order.
        broker.vpn.live().snapshot(SUBJECT);
        return subscription;
    }

    @Test
    void survivesLogCleanupAndRetainedMessageExpiryAndIsNotCountedTwice() {
        broker.withoutHistory();
        broker.administration.changeVpn(
                broker.administration.vpn().settings().with(VpnAttributes.SNAPSHOT_EXPIRE_TIME, 60L), -1);
        publishDelayed();
        for (int i = 0; i < 1_100; i++) {
            broker.publish("other", "x").orThrow();
        }
        broker.clock.advance(Duration.ofMinutes(2));
        broker.backgroundTasks.runAll();
        broker.backgroundTasks.runAll();
        broker = broker.restarted();
        assertThat(broker.vpn.live().snapshot(SUBJECT)).isEmpty();

        broker.clock.advance(Duration.ofMinutes(58));

        await().until(() -> broker.vpn.live().snapshot(SUBJECT).isPresent());
        assertThat(broker.core().counters().published()).isZero();
        assertThat(broker.core().counters().unrouted()).isZero();
    }

    @Test
    void delayedMessageBeyondTheLimitIsReportedAsAGapAndNotDeliveredEarly() {
        MessageSlot filler = new MessageSlot(
                0,
                "filler",
                999_999_900,
                4,
                true,
                false,
                broker.clock.millis(),
                0,
                SubjectPosition.NONE,
                List.of(),
                BodyLocation.NOT_STORED,
                true,
                Long.MAX_VALUE,
                false,
                null);
        broker.core().write(draft -> draft.place(filler)).await().orThrow();
        LiveSubscription live = subscribe(new LiveStart.Nothing());
        long position = ((LiveEvent.Begun) Objects.requireNonNull(live.poll())).covers();

        publishDelayed();

        await().until(live::isEnded);
        assertThat(live.endReason()).contains("limit for delayed messages");
        broker = broker.restarted();
        assertThat(subscribe(new LiveStart.AfterMessage(position)).poll()).isEqualTo(new LiveEvent.Recovered(false));
        assertThat(broker.vpn.live().snapshot(SUBJECT)).isEmpty();
        broker.clock.advance(Duration.ofHours(1));
        assertThat(broker.vpn.live().snapshot(SUBJECT)).isPresent();
    }

    @Test
    void messageThatCannotBeReadWhenItIsDueIsPublishedLater() {
        publishDelayed();

        Faults.withoutReads(broker, () -> {
            broker.clock.advance(Duration.ofHours(1));
            broker.awaitIdle();
        });
        assertThat(broker.vpn.live().snapshot(SUBJECT)).isEmpty();
        broker.backgroundTasks.runAll();

        await().until(() -> broker.vpn.live().snapshot(SUBJECT).isPresent());
    }

    @Test
    @ExpectsBackgroundError("does not match its checksum")
    void damagedMessageDoesNotHoldUpTheNextOne() {
        publishDelayed();
        Faults.damageBody(broker, broker.core().callOnCommitter(VpnState::lastMsgId));
        publishDelayed();

        broker.clock.advance(Duration.ofHours(1));

        await().until(() -> broker.vpn.live().snapshot(SUBJECT).isPresent());
    }
}
