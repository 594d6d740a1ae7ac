package io.reprise.broker.ra.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.ScriptedLive;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@link LiveFlow}, which presents a live subscription as a flow. */
class LiveFlowTest {
    private static final Duration LONG = Duration.ofSeconds(10);

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn vpn = broker.vpn("default");
    private final ScriptedLive live = vpn.live();
    private final LivePlace place = new LivePlace();

    private LiveFlow open(String selector) {
        return LiveFlow.open(
                vpn.spi(),
                TopicFilter.ofDirectSubscriber("s"),
                LiveWish.of(0, true, Duration.ofMillis(5)),
                selector,
                "me",
                place);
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
    void asksForWhatIsWanted() {
        open("");

        assertThat(live.requests()).singleElement().satisfies(request -> {
            assertThat(request.start()).isEqualTo(new LiveStart.Snapshot());
            assertThat(request.conflation()).isEqualTo(Duration.ofMillis(5));
            assertThat(request.filters()).containsExactly(TopicFilter.ofDirectSubscriber("s"));
            assertThat(request.clientName()).isEqualTo("me");
        });
    }

    @Test
    void givesMessagesInTurnWithWhatIsKnownOfThem() {
        ConsumerSession line = open("").openSession();
        live.stream().received(LiveMessageType.SNAPSHOT, "a", 1, 0);
        live.stream().add(new LiveEvent.Begun(1));
        live.stream().received(LiveMessageType.UPDATE, "b", 2, 7);

        LiveDelivery first = (LiveDelivery) Objects.requireNonNull(new SynchronousReceiver(line).receiveNow());
        LiveDelivery second = (LiveDelivery) Objects.requireNonNull(new SynchronousReceiver(line).receiveNow());

        assertThat(first.type()).isEqualTo(LiveMessageType.SNAPSHOT);
        assertThat(text(second)).isEqualTo("b");
        assertThat(second.discardedBefore()).isEqualTo(7);
        assertThat(second.msgId()).isGreaterThan(first.msgId());
        assertThat(new SynchronousReceiver(line).receiveNow()).isNull();
    }

    @Test
    void aSelectorPassesOverTheOthersAndTheirLossesAreToldWithTheNext() {
        ConsumerSession line = open("JMSType = 'b'").openSession();
        live.stream().received(LiveMessageType.UPDATE, "a", 1, 2);
        live.stream().received(LiveMessageType.UPDATE, "b", 2, 3);

        LiveDelivery delivery = (LiveDelivery) Objects.requireNonNull(new SynchronousReceiver(line).receiveNow());

        assertThat(text(delivery)).isEqualTo("b");
        assertThat(delivery.discardedBefore()).isEqualTo(5);
    }

    @Test
    void aReceiverWaitsForTheNext() throws Exception {
        ConsumerSession line = open("").openSession();
        CompletableFuture<String> received =
                CompletableFuture.supplyAsync(() -> text(new SynchronousReceiver(line).receive(LONG)));

        live.stream().update("a", 1);

        assertThat(received.get(10, TimeUnit.SECONDS)).isEqualTo("a");
        assertThat(new SynchronousReceiver(line).receive(Duration.ZERO)).isNull();
    }

    @Test
    void whoFoundNothingIsWokenOnceThereIsSomething() {
        ConsumerSession line = open("").openSession();
        List<String> woken = new ArrayList<>();
        assertThat(line.takeNow(ConsumerSession.NO_TIME_OUT)).isNull();
        line.whenAvailable(() -> woken.add("first"));
        assertThat(woken).isEmpty();

        live.stream().update("a", 1);
        assertThat(woken).containsExactly("first");

        assertThat(text(line.takeNow(ConsumerSession.NO_TIME_OUT))).isEqualTo("a");
        assertThat(line.takeNow(ConsumerSession.NO_TIME_OUT)).isNull();
        live.stream().update("b", 2);
        line.whenAvailable(() -> woken.add("at once"));
        assertThat(woken).containsExactly("first", "at once");
    }

    @Test
    void everySessionThatFoundNothingIsWoken() {
        LiveFlow flow = open("");
        ConsumerSession one = flow.openSession();
        ConsumerSession other = flow.openSession();
        List<String> woken = new ArrayList<>();
        assertThat(one.takeNow(ConsumerSession.NO_TIME_OUT)).isNull();
        assertThat(other.takeNow(ConsumerSession.NO_TIME_OUT)).isNull();
        one.whenAvailable(() -> woken.add("one"));
        other.whenAvailable(() -> woken.add("other"));

        live.stream().update("a", 1);

        assertThat(woken).containsExactly("one", "other");
    }

    @Test
    void whatIsGivenBackComesFirstInItsOrder() {
        LiveFlow flow = open("");
        ConsumerSession line = flow.openSession();
        live.stream().update("a", 1);
        live.stream().update("b", 2);
        live.stream().update("c", 3);
        Delivery a = Objects.requireNonNull(line.takeNow(ConsumerSession.NO_TIME_OUT));
        Delivery b = Objects.requireNonNull(line.takeNow(ConsumerSession.NO_TIME_OUT));

        line.apply(b, DeliveryAction.RELEASE);
        line.apply(a, DeliveryAction.RELEASE);

        assertThat(text(line.takeNow(ConsumerSession.NO_TIME_OUT))).isEqualTo("a");
        assertThat(text(line.takeNow(ConsumerSession.NO_TIME_OUT))).isEqualTo("b");
        assertThat(text(line.takeNow(ConsumerSession.NO_TIME_OUT))).isEqualTo("c");
    }

    @Test
    void whatFailedDoesNotComeAgain() {
        ConsumerSession line = open("").openSession();
        live.stream().update("a", 1);
        Delivery a = Objects.requireNonNull(new SynchronousReceiver(line).receiveNow());

        line.apply(a, DeliveryAction.FAIL);

        assertThat(new SynchronousReceiver(line).receiveNow()).isNull();
    }

    @Test
    void whoReturnsGoesOnBehindWhatWasPresented() {
        LiveFlow flow = open("");
        ConsumerSession line = flow.openSession();
        live.stream().add(new LiveEvent.Begun(0));
        live.stream().update("a", 1);
        live.stream().update("b", 2);
        live.stream().update("c", 3);
        Delivery a = Objects.requireNonNull(line.takeNow(ConsumerSession.NO_TIME_OUT));
        Delivery b = Objects.requireNonNull(line.takeNow(ConsumerSession.NO_TIME_OUT));
        line.present(b);
        line.apply(Objects.requireNonNull(line.takeNow(ConsumerSession.NO_TIME_OUT)), DeliveryAction.RELEASE);
        flow.close();

        open("").close();
        assertThat(lastStart()).as("a was not presented").isEqualTo(new LiveStart.AfterMessage(0));

        line.present(a);
        open("");
        assertThat(lastStart()).as("c was not presented").isEqualTo(new LiveStart.AfterMessage(2));
    }

    @Test
    void whoGotNowhereBeginsAnew() {
        LiveFlow flow = open("");
        live.stream().received(LiveMessageType.SNAPSHOT, "a", 1, 0);
        new SynchronousReceiver(flow.openSession()).receiveNow();
        flow.close();

        open("");

        assertThat(lastStart()).isEqualTo(new LiveStart.Snapshot());
    }

    @Test
    void oneThatTheBrokerEndedAsTooSlowRecoversByItself() {
        LiveFlow flow = open("");
        ConsumerSession line = flow.openSession();
        live.stream().update("a", 1);
        live.stream().end("too slow");

        assertThat(text(new SynchronousReceiver(line).receiveNow())).isEqualTo("a");
        assertThat(new SynchronousReceiver(line).receiveNow()).isNull();
        assertThat(lastStart()).isEqualTo(new LiveStart.AfterMessage(1));
        live.stream().received(LiveMessageType.RECOVERED, "b", 2, 0);
        live.stream().add(new LiveEvent.Recovered(true));

        assertThat(text(new SynchronousReceiver(line).receiveNow())).isEqualTo("b");
        assertThat(flow.end()).isEmpty();
    }

    @Test
    void whatAnotherSessionHasInHandIsNotRecovered() {
        LiveFlow flow = open("");
        ConsumerSession one = flow.openSession();
        live.stream().update("a", 1);
        live.stream().update("b", 2);
        live.stream().end("too slow");
        Objects.requireNonNull(one.takeNow(ConsumerSession.NO_TIME_OUT));
        Objects.requireNonNull(one.takeNow(ConsumerSession.NO_TIME_OUT));

        assertThat(flow.openSession().takeNow(ConsumerSession.NO_TIME_OUT)).isNull();

        assertThat(lastStart()).isEqualTo(new LiveStart.AfterMessage(2));
        flow.close();
        open("");
        assertThat(lastStart()).as("neither was presented").isEqualTo(new LiveStart.Snapshot());
    }

    @Test
    void howARecoveryEndedIsToldWithTheNextMessageOnly() {
        ConsumerSession line = open("").openSession();
        live.stream().received(LiveMessageType.SNAPSHOT, "a", 1, 0);
        live.stream().add(new LiveEvent.Recovered(false));
        live.stream().add(new LiveEvent.Begun(1));
        live.stream().update("b", 2);
        live.stream().update("c", 3);

        List<@Nullable Boolean> told = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            told.add(((LiveDelivery) Objects.requireNonNull(new SynchronousReceiver(line).receiveNow())).recovered());
        }

        assertThat(told).containsExactly(null, false, null);
    }

    @Test
    void oneThatCantRecoverHasEnded() {
        LiveFlow flow = open("");
        ConsumerSession line = flow.openSession();
        List<String> woken = new ArrayList<>();
        live.stream().update("a", 1);
        assertThat(text(line.takeNow(ConsumerSession.NO_TIME_OUT))).isEqualTo("a");
        assertThat(line.takeNow(ConsumerSession.NO_TIME_OUT)).isNull();
        line.whenAvailable(() -> woken.add("end"));
        live.down();

        live.stream().end("VPN steps down");
        assertThat(woken).containsExactly("end");

        assertThat(line.takeNow(ConsumerSession.NO_TIME_OUT)).isNull();
        assertThat(flow.end().orElseThrow().reason()).contains("VPN steps down").contains("not served");
        line.whenAvailable(() -> woken.add("at once"));
        assertThat(woken).containsExactly("end", "at once");
    }

    @Test
    void oneThatGetsNothingFromAnySubscriptionDoesNotSubscribeForEver() {
        LiveFlow flow = open("");
        ConsumerSession line = flow.openSession();

        live.stream().end("refused");

        assertThat(line.takeNow(ConsumerSession.NO_TIME_OUT)).isNull();
        assertThat(flow.end().orElseThrow().reason()).isEqualTo("refused");
        assertThat(live.requests()).hasSize(1);
    }

    @Test
    void closedItGivesNothingMoreAndItsReceiversCome() throws Exception {
        LiveFlow flow = open("");
        ConsumerSession line = flow.openSession();
        CompletableFuture<String> waiting =
                CompletableFuture.supplyAsync(() -> text(new SynchronousReceiver(line).receive(LONG)));

        flow.close();

        assertThat(waiting.get(10, TimeUnit.SECONDS)).isEqualTo("none");
        assertThat(live.stream().isClosed()).isTrue();
        live.stream().update("a", 1);
        assertThat(new SynchronousReceiver(line).receiveNow()).isNull();
    }

    @Test
    void aBadSelectorSubscribesNothing() {
        assertThatThrownBy(() -> open("x = = 1")).isInstanceOf(BrokerException.class);

        assertThat(live.requests()).isEmpty();
    }
}
