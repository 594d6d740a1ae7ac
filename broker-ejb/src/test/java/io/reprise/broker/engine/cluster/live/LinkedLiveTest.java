package io.reprise.broker.engine.cluster.live;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests live subscribers (topic subscribers without a queue) on a node that does not own the VPN. */
class LinkedLiveTest {
    private static final List<TopicFilter> ALL = List.of(TopicFilter.ofDirectSubscriber(">"));

    private final InMemoryCluster cluster = InMemoryCluster.start(2);
    private final VpnSpi vpn = cluster.node(1).vpn();
    private final LiveSubjects live = vpn.live();
    private final Semaphore ready = new Semaphore(0);

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void subscriberGetsManyMessagesInOrderAndResumesAtTheNextOwner() throws InterruptedException {
        LiveSubscription first = live.subscribe(LiveRequest.of(ALL, new LiveStart.Nothing(), "c"), ready::release);
        assertThat(next(first::poll)).isInstanceOf(LiveEvent.Begun.class);
        publish(600);
        long covers = 0;
        for (int i = 0; i < 600; i++) {
            LiveEvent.Received received = (LiveEvent.Received) next(first::poll);
            assertThat(topic(received)).isEqualTo("t/" + i);
            covers = received.covers().orElseThrow();
        }
        vpn.commit(new WorkUnit().publish(retained("missed").build())).orThrow();

        cluster.node(0).kill();

        assertThat(first.poll()).isNull();
        soon().until(() -> first.poll() == null && first.isEnded());
        assertThat(first.endReason()).contains("node0");
        LiveSubscription second =
                live.subscribe(LiveRequest.of(ALL, new LiveStart.AfterMessage(covers), "c"), ready::release);
        assertThat(topic(next(second::poll))).isEqualTo("missed");
        assertThat(next(second::poll)).isEqualTo(new LiveEvent.Recovered(true));
    }

    /** The protocols share a frame among the subscribers that get the same object. A garbage collection may discard it. */
    @Test
    void subscribersOnOneNodeGetTheSameMessageObject() throws InterruptedException {
        try (InMemoryCluster nodes = InMemoryCluster.start(2)) {
            LiveSubjects linked = nodes.node(1).vpn().live();
            List<LiveTap> taps = Stream.generate(() -> linked.openTap("c", ready::release))
                    .limit(50)
                    .toList();
            taps.forEach(tap -> tap.change(ALL, List.of(), List.of()));
            linked.publish(direct("t"));
            long collectionsBefore = collections();

            Set<Message> copies = Collections.newSetFromMap(new IdentityHashMap<>());
            for (LiveTap tap : taps) {
                copies.add(((LiveEvent.Received) next(tap::poll)).message().message());
            }

            assertThat((long) copies.size()).isLessThanOrEqualTo(1 + collections() - collectionsBefore);
        }
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    @Test
    void streamThatExceedsItsBufferCatchesUp() throws InterruptedException {
        LiveSubscription slow = live.subscribe(
                new LiveRequest(ALL, new LiveStart.Nothing(), Duration.ZERO, 2, 1_000_000, "c"), ready::release);
        next(slow::poll);

        publish(1_000);

        for (int i = 0; i < 1_000; i++) {
            assertThat(topic(next(slow::poll))).isEqualTo("t/" + i);
        }
        assertThat(slow.poll()).isNull();
        live.publish(direct("live"));
        assertThat(topic(next(slow::poll))).isEqualTo("live");
    }

    @Test
    void snapshotsForANewFilterArriveBetweenEarlierAndLaterMessages() throws InterruptedException {
        LiveTap tap = live.openTap("c", ready::release);
        tap.change(ALL, List.of(), List.of());
        live.publish(direct("before"));
        LiveTap.Snapshots snapshots = tap.change(ALL, List.of(), ALL);
        live.publish(direct("after"));
        assertThat(live.snapshot(TopicName.of("after"))).isPresent();

        assertThat(topic(Objects.requireNonNull(tap.poll()))).isEqualTo("before");
        assertThat(tap.poll()).isNull();
        assertThat(Objects.requireNonNull(snapshots.next()).message().topic().text())
                .isEqualTo("before");
        assertThat(snapshots.isFinished()).isTrue();
        assertThat(topic(next(tap::poll))).isEqualTo("after");

        cluster.node(1).cut();

        assertThatThrownBy(() -> next(tap::poll)).hasMessageContaining("no longer reachable");
        soon().until(() -> cluster.node(0).administration().client("c").subscriptions() == 0);
    }

    @Test
    void aDirectMessageDoesNotOvertakeItsPublishersGuaranteedOne() {
        for (int i = 0; i < 30; i++) {
            PendingOutcome earlier = vpn.submit(new WorkUnit()
                    .publish(retained("s").text("x".repeat(100_000)).build()));
            live.publish(direct("s"));
            earlier.await().orThrow();

            soon().until(() -> live.snapshot(TopicName.of("s"))
                    .filter(last -> !last.guaranteed())
                    .isPresent());
        }
    }

    @Test
    void theOwnerRevokesAndRefusesAccess() {
        LiveSubjects ann = cluster.node(1)
                .broker()
                .vpn("default", new ClientIdentity("ann", "127.0.0.1", false))
                .live();
        LiveSubscription stream = ann.subscribe(LiveRequest.of(ALL, new LiveStart.Nothing(), "c"), () -> {});

        cluster.node(1)
                .administration()
                .objects()
                .change(
                        ObjectName.of(ObjectKind.ACL_PROFILE, "default"),
                        ObjectKind.ACL_PROFILE
                                .attributes()
                                .defaults()
                                .with(Map.of(
                                        "clientConnectDefaultAction",
                                        "allow",
                                        "publishTopicDefaultAction",
                                        "disallow",
                                        "subscribeTopicDefaultAction",
                                        "disallow")),
                        -1);

        soon().until(() -> stream.poll() == null && stream.isEnded());
        List<Runnable> calls = List.of(
                () -> ann.publish(direct("s")),
                () -> ann.snapshot(TopicName.of("s")),
                () -> ann.deleteSnapshot(TopicName.of("s")));
        calls.forEach(
                call -> assertThatThrownBy(call::run).hasFieldOrPropertyWithValue("code", ErrorCode.ACCESS_DENIED));
    }

    /** Polls again only after a signal, so that a lost signal fails the test. */
    private LiveEvent next(Supplier<@Nullable LiveEvent> poll) throws InterruptedException {
        LiveEvent event = poll.get();
        while (event == null) {
            assertThat(ready.tryAcquire(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
            event = poll.get();
        }
        return event;
    }

    private void publish(int count) {
        WorkUnit unit = new WorkUnit();
        IntStream.range(0, count).forEach(i -> unit.publish(retained("t/" + i).build()));
        vpn.commit(unit).orThrow();
    }

    private static MessageBuilder retained(String topic) {
        return Message.to(TopicName.of(topic)).text("x").retained(true);
    }

    private static Message direct(String topic) {
        return retained(topic).deliveryMode(DeliveryMode.DIRECT).build();
    }

    private static String topic(LiveEvent event) {
        return ((LiveEvent.Received) event).message().message().topic().text();
    }
}
