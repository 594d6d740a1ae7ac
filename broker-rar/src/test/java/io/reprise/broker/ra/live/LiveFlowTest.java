package io.reprise.broker.ra.live;

import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.ScriptedLive;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@link LiveFlow}, which adapts a topic subscription without a queue to a flow. */
class LiveFlowTest {

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn vpn = broker.vpn("default");
    private final ScriptedLive live = vpn.live();
    private final ResumePosition resumePosition = new ResumePosition();
    private Instant now = Instant.ofEpochMilli(1_000);

    private LiveFlow open(String selector) {
        return LiveFlow.open(
                vpn.spi(),
                TopicFilter.ofDirectSubscriber("s"),
                LiveSubscriptionSpec.of(0, true, Duration.ofMillis(5)),
                selector,
                "me",
                resumePosition,
                () -> now);
    }

    private static String text(@Nullable Delivery delivery) {
        return delivery == null ? "none" : new String(delivery.message().body(), StandardCharsets.UTF_8);
    }

    private LiveStart lastStart() {
        List<LiveStart> starts = new ArrayList<>();
        live.requests().forEach(request -> starts.add(request.start()));
        return starts.get(starts.size() - 1);
    }

    @Test
    void resumesFromTheIdlePositionOnceEarlierMessagesHaveReachedTheApplication() {
        LiveFlow flow = open("");
        live.stream().add(new LiveEvent.Begun(1));
        live.stream().update("a", 2);
        live.stream().idleAt(9);
        LiveDelivery delivery = requireNonNull(flow.take());
        assertThat(flow.take()).isNull();

        open("");
        assertThat(lastStart()).isEqualTo(new LiveStart.AfterMessage(1));
        flow.markPresented(delivery);
        open("");
        assertThat(lastStart()).isEqualTo(new LiveStart.AfterMessage(9));
    }

    @Test
    void subscribesWithTheRequestedOptions() {
        open("");

        assertThat(live.requests()).singleElement().satisfies(request -> {
            assertThat(request.start()).isEqualTo(new LiveStart.Snapshot());
            assertThat(request.conflation()).isEqualTo(Duration.ofMillis(5));
            assertThat(request.filters()).containsExactly(TopicFilter.ofDirectSubscriber("s"));
            assertThat(request.clientName()).isEqualTo("me");
        });
    }

    @Test
    void deliversMessagesInOrderWithTypeAndDiscardCount() {
        ConsumerSession session = open("").openSession();
        live.stream().received(LiveMessageType.SNAPSHOT, "a", 1, 0);
        live.stream().add(new LiveEvent.Begun(1));
        live.stream().received(LiveMessageType.UPDATE, "b", 2, 7);

        LiveDelivery first = (LiveDelivery) Objects.requireNonNull(new SynchronousReceiver(session).receiveNow());
        LiveDelivery second = (LiveDelivery) Objects.requireNonNull(new SynchronousReceiver(session).receiveNow());

        assertThat(first.type()).isEqualTo("SNAPSHOT");
        assertThat(text(second)).isEqualTo("b");
        assertThat(second.discardedBefore()).isEqualTo(7);
        assertThat(second.msgId()).isGreaterThan(first.msgId());
        assertThat(new SynchronousReceiver(session).receiveNow()).isNull();
    }

    @Test
    void discardCountsOfUnselectedMessagesAreAddedToTheNextMatch() {
        ConsumerSession session = open("JMSType = 'b'").openSession();
        live.stream().received(LiveMessageType.UPDATE, "a", 1, 2);
        live.stream().received(LiveMessageType.UPDATE, "b", 2, 3);

        LiveDelivery delivery = (LiveDelivery) Objects.requireNonNull(new SynchronousReceiver(session).receiveNow());

        assertThat(text(delivery)).isEqualTo("b");
        assertThat(delivery.discardedBefore()).isEqualTo(5);
    }

    @Test
    void aReleasedMessageIsNotDeliveredAfterItsExpiry() {
        ConsumerSession session = open("").openSession();
        Message brief = Message.to(TopicName.of("s")).text("a").ttlMillis(500).build();
        LiveMessage sent = new LiveMessage(brief, false, SubjectPosition.NONE, SubjectPosition.NONE, 1_000);
        live.stream().add(new LiveEvent.Received(LiveMessageType.UPDATE, sent, 3, OptionalLong.empty()));
        live.stream().update("b", 1);
        session.apply(Objects.requireNonNull(session.takeNow(Receive.poll())), DeliveryAction.RELEASE);

        now = now.plusMillis(500);

        LiveDelivery next = (LiveDelivery) Objects.requireNonNull(session.takeNow(Receive.poll()));
        assertThat(text(next)).isEqualTo("b");
        assertThat(next.discardedBefore()).isEqualTo(3);
    }

    @Test
    void receiveBlocksUntilAMessageArrives() throws Exception {
        ConsumerSession session = open("").openSession();
        CompletableFuture<String> received =
                CompletableFuture.supplyAsync(() -> text(new SynchronousReceiver(session).receive(TOO_LATE)));

        live.stream().update("a", 1);

        assertThat(received.get(SOON_SECONDS, TimeUnit.SECONDS)).isEqualTo("a");
        assertThat(new SynchronousReceiver(session).receive(Duration.ZERO)).isNull();
    }

    @Test
    void idleSessionIsWokenWhenAMessageArrives() {
        ConsumerSession session = open("").openSession();
        List<String> woken = new ArrayList<>();
        assertThat(session.takeNow(Receive.poll())).isNull();
        session.whenAvailable(() -> woken.add("first"));
        assertThat(woken).isEmpty();

        live.stream().update("a", 1);
        assertThat(woken).containsExactly("first");

        assertThat(text(session.takeNow(Receive.poll()))).isEqualTo("a");
        assertThat(session.takeNow(Receive.poll())).isNull();
        live.stream().update("b", 2);
        session.whenAvailable(() -> woken.add("at once"));
        assertThat(woken).containsExactly("first", "at once");
    }

    @Test
    void everyIdleSessionIsWoken() {
        LiveFlow flow = open("");
        ConsumerSession firstSession = flow.openSession();
        ConsumerSession other = flow.openSession();
        List<String> woken = new ArrayList<>();
        assertThat(firstSession.takeNow(Receive.poll())).isNull();
        assertThat(other.takeNow(Receive.poll())).isNull();
        firstSession.whenAvailable(() -> woken.add("one"));
        other.whenAvailable(() -> woken.add("other"));

        live.stream().update("a", 1);

        assertThat(woken).containsExactly("one", "other");
    }

    @Test
    void returnedMessagesAreDeliveredFirstInTheirOriginalOrder() {
        LiveFlow flow = open("");
        ConsumerSession session = flow.openSession();
        live.stream().update("a", 1);
        live.stream().update("b", 2);
        live.stream().update("c", 3);
        Delivery a = Objects.requireNonNull(session.takeNow(Receive.poll()));
        Delivery b = Objects.requireNonNull(session.takeNow(Receive.poll()));

        session.apply(b, DeliveryAction.RELEASE);
        session.apply(a, DeliveryAction.RELEASE);

        assertThat(text(session.takeNow(Receive.poll()))).isEqualTo("a");
        assertThat(text(session.takeNow(Receive.poll()))).isEqualTo("b");
        assertThat(text(session.takeNow(Receive.poll()))).isEqualTo("c");
    }

    @Test
    void failedMessageIsNotRedelivered() {
        ConsumerSession session = open("").openSession();
        live.stream().update("a", 1);
        Delivery a = Objects.requireNonNull(new SynchronousReceiver(session).receiveNow());

        session.apply(a, DeliveryAction.FAIL);

        assertThat(new SynchronousReceiver(session).receiveNow()).isNull();
    }

    @Test
    void reopenedFlowResumesAtTheFirstMessageThatTheApplicationHasNotSeen() {
        LiveFlow flow = open("");
        ConsumerSession session = flow.openSession();
        live.stream().add(new LiveEvent.Begun(0));
        live.stream().update("a", 1);
        live.stream().update("b", 2);
        live.stream().update("c", 3);
        Delivery a = Objects.requireNonNull(session.takeNow(Receive.poll()));
        Delivery b = Objects.requireNonNull(session.takeNow(Receive.poll()));
        session.present(b);
        session.apply(Objects.requireNonNull(session.takeNow(Receive.poll())), DeliveryAction.RELEASE);
        flow.close();

        open("").close();
        assertThat(lastStart()).as("a was not presented").isEqualTo(new LiveStart.AfterMessage(0));

        session.present(a);
        open("");
        assertThat(lastStart()).as("c was not presented").isEqualTo(new LiveStart.AfterMessage(2));
    }

    @Test
    void reopenedFlowWithoutAPositionStartsWithTheRetainedMessage() {
        LiveFlow flow = open("");
        live.stream().received(LiveMessageType.SNAPSHOT, "a", 1, 0);
        new SynchronousReceiver(flow.openSession()).receiveNow();
        flow.close();

        open("");

        assertThat(lastStart()).isEqualTo(new LiveStart.Snapshot());
    }

    @Test
    void flowResubscribesAfterTheBrokerEndsItAsTooSlow() {
        LiveFlow flow = open("");
        ConsumerSession session = flow.openSession();
        live.stream().update("a", 1);
        live.stream().end("too slow");

        assertThat(text(new SynchronousReceiver(session).receiveNow())).isEqualTo("a");
        assertThat(new SynchronousReceiver(session).receiveNow()).isNull();
        assertThat(lastStart()).isEqualTo(new LiveStart.AfterMessage(1));
        live.stream().received(LiveMessageType.RECOVERED, "b", 2, 0);
        live.stream().add(new LiveEvent.Recovered(true));

        assertThat(text(new SynchronousReceiver(session).receiveNow())).isEqualTo("b");
        assertThat(flow.end()).isEmpty();
    }

    @Test
    void resubscribingSkipsMessagesThatAnotherSessionHasTaken() {
        LiveFlow flow = open("");
        ConsumerSession firstSession = flow.openSession();
        live.stream().update("a", 1);
        live.stream().update("b", 2);
        live.stream().end("too slow");
        Objects.requireNonNull(firstSession.takeNow(Receive.poll()));
        Objects.requireNonNull(firstSession.takeNow(Receive.poll()));

        assertThat(flow.openSession().takeNow(Receive.poll())).isNull();

        assertThat(lastStart()).isEqualTo(new LiveStart.AfterMessage(2));
        flow.close();
        open("");
        assertThat(lastStart()).as("neither was presented").isEqualTo(new LiveStart.Snapshot());
    }

    @Test
    void recoveryResultIsReportedOnlyOnTheNextMessage() {
        ConsumerSession session = open("").openSession();
        live.stream().received(LiveMessageType.SNAPSHOT, "a", 1, 0);
        live.stream().add(new LiveEvent.Recovered(false));
        live.stream().add(new LiveEvent.Begun(1));
        live.stream().update("b", 2);
        live.stream().update("c", 3);

        List<@Nullable Boolean> recoveredFlags = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            recoveredFlags.add(((LiveDelivery) Objects.requireNonNull(new SynchronousReceiver(session).receiveNow()))
                    .recoveryComplete());
        }

        assertThat(recoveredFlags).containsExactly(null, false, null);
    }

    @Test
    void flowEndsWithTheReasonIfResubscribingFails() {
        LiveFlow flow = open("");
        ConsumerSession session = flow.openSession();
        List<String> woken = new ArrayList<>();
        live.stream().update("a", 1);
        assertThat(text(session.takeNow(Receive.poll()))).isEqualTo("a");
        assertThat(session.takeNow(Receive.poll())).isNull();
        session.whenAvailable(() -> woken.add("end"));
        live.refuseSubscriptions();

        live.stream().end("VPN steps down");
        assertThat(woken).containsExactly("end");

        assertThat(session.takeNow(Receive.poll())).isNull();
        assertThat(flow.end().orElseThrow().reason()).contains("VPN steps down").contains("not served");
        session.whenAvailable(() -> woken.add("at once"));
        assertThat(woken).containsExactly("end", "at once");
    }

    @Test
    void flowDoesNotResubscribeIfTheSubscriptionDeliveredNothing() {
        LiveFlow flow = open("");
        ConsumerSession session = flow.openSession();

        live.stream().end("refused");

        assertThat(session.takeNow(Receive.poll())).isNull();
        assertThat(flow.end().orElseThrow().reason()).isEqualTo("refused");
        assertThat(live.requests()).hasSize(1);
    }

    @Test
    void closeUnblocksReceiversAndStopsDelivery() throws Exception {
        LiveFlow flow = open("");
        ConsumerSession session = flow.openSession();
        CompletableFuture<String> waiting =
                CompletableFuture.supplyAsync(() -> text(new SynchronousReceiver(session).receive(TOO_LATE)));

        flow.close();

        assertThat(waiting.get(SOON_SECONDS, TimeUnit.SECONDS)).isEqualTo("none");
        assertThat(live.stream().isClosed()).isTrue();
        live.stream().update("a", 1);
        assertThat(new SynchronousReceiver(session).receiveNow()).isNull();
    }

    @Test
    void aBadSelectorSubscribesNothing() {
        assertThatThrownBy(() -> open("x = = 1")).isInstanceOf(BrokerException.class);

        assertThat(live.requests()).isEmpty();
    }
}
