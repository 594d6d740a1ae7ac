package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests delivery times and expiry for topic subscribers without a queue, including at-most-once ones ({@link LiveTap}). It also
 * covers retained messages (snapshots) and the recent messages (history) from which a reconnecting subscriber recovers.
 */
public class LiveTimingTest {
    private static final TopicName SUBJECT = TopicName.of("a");
    private static final List<TopicFilter> FILTERS = List.of(TopicFilter.of("a"));

    private final SettableClock clock = new SettableClock();
    private InMemoryBroker engine = InMemoryBroker.start(clock, settings -> settings);

    @AfterEach
    void stop() {
        engine.close();
    }

    private static MessageBuilder retained(String text) {
        return Message.to(SUBJECT).text(text).retained(true);
    }

    private MessageBuilder delayed(String text, long millis) {
        return retained(text).deliveryTimeMillis(clock.millis() + millis);
    }

    private void publish(MessageBuilder builder) {
        Message message = builder.build();
        if (message.deliveryMode().isGuaranteed()) {
            engine.vpn().commit(WorkUnit.publishing(message)).orThrow();
        } else {
            engine.vpn().live().publish(message);
        }
    }

    private void advance(long millis) {
        engine.advance(Duration.ofMillis(millis));
    }

    private LiveSubscription subscribe(LiveStart start) {
        return engine.vpn().live().subscribe(LiveRequest.of(FILTERS, start, "test"), () -> {});
    }

    private static String text(LiveMessage live) {
        return new String(live.message().body(), StandardCharsets.UTF_8);
    }

    private static <T> T next(Supplier<@Nullable T> source) {
        return await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> Optional.ofNullable(source.get()), Optional::isPresent)
                .orElseThrow();
    }

    /** Returns the messages and the recovery status that precede the live messages. */
    private static List<String> initial(LiveSubscription subscription) {
        List<String> texts = new ArrayList<>();
        for (LiveEvent event = next(subscription::poll);
                !(event instanceof LiveEvent.Begun);
                event = next(subscription::poll)) {
            texts.add(
                    event instanceof LiveEvent.Recovered recovered
                            ? "complete=" + recovered.complete()
                            : text(((LiveEvent.Received) event).message()));
        }
        return texts;
    }

    private List<String> initial(LiveStart start) {
        try (LiveSubscription subscription = subscribe(start)) {
            return initial(subscription);
        }
    }

    private static LiveMessage update(Supplier<@Nullable LiveEvent> source) {
        return ((LiveEvent.Received) next(source)).message();
    }

    private String snapshot() {
        return engine.vpn().live().snapshot(SUBJECT).map(LiveTimingTest::text).orElse("");
    }

    private LiveSubscription live() {
        LiveSubscription subscription = subscribe(new LiveStart.Nothing());
        initial(subscription);
        return subscription;
    }

    private LiveTap tap() {
        LiveTap tap = engine.vpn().live().openTap("test", () -> {});
        tap.change(FILTERS, List.of(), List.of());
        return tap;
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "DIRECT"})
    void aDelayedMessageIsPublishedOnItsSubjectAtItsDeliveryTime(DeliveryMode mode) {
        LiveSubscription stream = live();
        LiveTap tap = tap();

        publish(delayed("third", 2_000).deliveryMode(mode));
        publish(delayed("second", 1_000).deliveryMode(mode));
        advance(999);
        publish(retained("first"));

        assertThat(List.of(update(stream::poll), update(tap::poll)))
                .extracting(LiveTimingTest::text)
                .containsOnly("first");
        assertThat(snapshot()).isEqualTo("first");
        assertThat(initial(new LiveStart.History(9))).containsExactly("first");

        advance(1_001);

        assertThat(List.of(update(stream::poll), update(stream::poll), update(tap::poll), update(tap::poll)))
                .extracting(LiveTimingTest::text)
                .containsExactly("second", "third", "second", "third");
        assertThat(snapshot()).isEqualTo("third");
    }

    @Test
    void aDelayedMessageSurvivesRestartsAndIsRecoveredOnceInSequence() {
        String large = "x".repeat(300_000);
        publish(delayed(large, 1_000));
        publish(retained("first"));
        SubjectPosition position =
                engine.vpn().live().snapshot(SUBJECT).orElseThrow().position();
        engine = engine.restarted();
        assertThat(initial(new LiveStart.AfterPosition(position))).containsExactly("complete=true");
        LiveSubscription stream = live();

        advance(1_000);

        assertThat(update(stream::poll).position().seq()).isEqualTo(position.seq() + 1);
        engine = engine.restarted();
        stream = live();
        publish(delayed("last", 1));
        advance(1);
        assertThat(text(update(stream::poll))).isEqualTo("last");
        assertThat(initial(new LiveStart.AfterPosition(position))).containsExactly(large, "last", "complete=true");
    }

    @Test
    void aDelayedMessageOfAnXaTransactionWaitsAndReachesAQueueOnce() {
        engine.administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), FILTERS);
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        LiveSubscription stream = live();
        engine.vpn()
                .prepare(branch, WorkUnit.publishing(delayed("second", 1_000).build()))
                .orThrow();
        engine.vpn().commitPrepared(branch).orThrow();
        publish(retained("first"));
        assertThat(text(update(stream::poll))).isEqualTo("first");

        advance(1_000);

        assertThat(text(update(stream::poll))).isEqualTo("second");
        assertThat(engine.administration()
                        .endpointStatistics(EndpointKind.QUEUE, "q")
                        .spooledMsgCount())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "DIRECT"})
    void theTimeToLiveOfADelayedMessageRunsFromItsArrival(DeliveryMode mode) {
        LiveSubscription stream = live();
        publish(delayed("lasts", 1_000).ttlMillis(1_500).deliveryMode(mode));
        publish(delayed("expired", 1_000).ttlMillis(500).deliveryMode(mode));

        advance(1_000);

        assertThat(text(update(stream::poll))).isEqualTo("lasts");
        assertThat(snapshot()).isEqualTo("lasts");
        advance(500);
        assertThat(snapshot()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "DIRECT"})
    void aMessageThatExpiresInASubscribersBufferIsSkipped(DeliveryMode mode) {
        LiveSubscription stream = live();
        LiveTap tap = tap();
        publish(retained("first"));
        publish(retained("expired").ttlMillis(1_000).deliveryMode(mode));
        publish(retained("last").ttlMillis(1_001));
        assertThat(snapshot()).isEqualTo("last");
        // On a node that does not own the VPN, the first poll fetches all three messages from the owner.
        update(stream::poll);
        update(tap::poll);

        advance(1_000);

        assertThat(List.of(update(stream::poll), update(tap::poll)))
                .extracting(LiveTimingTest::text)
                .containsOnly("last");
    }

    @Test
    void directMessagesBeyondTheLimitAreCountedAsDiscards() {
        String text = "x".repeat(6_000_000);
        for (int i = 0; i < 3; i++) {
            publish(delayed(text, 1_000).retained(false).deliveryMode(DeliveryMode.DIRECT));
        }

        assertThat(engine.vpn().live().statistics().intakeDiscards()).isEqualTo(1);
    }

    @Test
    void aTemporaryTopicKeepsNothingAndDoesNotDisturbRecovery() {
        publish(retained("first"));
        TopicName temporary = TopicName.of(
                engine.createTemporary(new TemporaryRequest.Topic()).name());
        publish(Message.to(temporary).text("reply").retained(true));
        publish(Message.to(temporary).text("reply").retained(true).deliveryMode(DeliveryMode.DIRECT));

        LiveRequest request =
                LiveRequest.of(List.of(TopicFilter.of(temporary.text())), new LiveStart.AfterMessage(1), "test");

        assertThat(initial(engine.vpn().live().subscribe(request, () -> {}))).containsExactly("complete=false");
        assertThat(initial(new LiveStart.AfterMessage(1))).containsExactly("complete=true");
    }

    @Test
    void historyAndRecoverySkipExpiredMessages() {
        publish(retained("first"));
        SubjectPosition position =
                engine.vpn().live().snapshot(SUBJECT).orElseThrow().position();
        publish(retained("second").retained(false));
        publish(retained("expired").retained(false).ttlMillis(1_000));

        advance(1_000);

        assertThat(initial(new LiveStart.History(2))).containsExactly("first", "second");
        assertThat(initial(new LiveStart.AfterPosition(position))).containsExactly("second", "complete=true");
        assertThat(initial(new LiveStart.AfterMessage(1))).containsExactly("second", "complete=true");
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "DIRECT"})
    void anExpiredSnapshotIsHiddenAndDeleted(DeliveryMode mode) {
        publish(retained("older"));
        publish(retained("expires").ttlMillis(1_000).deliveryMode(mode));
        await().until(() -> engine.administration().snapshots("", 9).get(0).msgId() > 1);
        engine = engine.restarted();
        advance(999);
        assertThat(snapshot()).isEqualTo("expires");

        advance(1);

        assertThat(snapshot()).isEmpty();
        assertThat(initial(new LiveStart.Snapshot())).isEmpty();
        await().until(() -> engine.administration().snapshots("", 9).isEmpty());
        engine = engine.restarted();
        assertThat(engine.administration().snapshots("", 9)).isEmpty();
    }
}
