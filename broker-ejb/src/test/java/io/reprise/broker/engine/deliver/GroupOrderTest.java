package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.KeyFixture;
import io.reprise.broker.engine.fixture.RetiredFormats;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Order per group on a queue without partitions. A message's group is the first letter of its text. */
class GroupOrderTest extends KeyFixture {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void groupsWithTheSameChecksumDoNotBlockEachOther(boolean fromCheckpoint) {
        send(
                message("a0").property("JMSXGroupID", "order-5837208255"),
                message("a1").property("JMSXGroupID", "order-5837208255"),
                message("b0").property("JMSXGroupID", "order-5532269985"));
        restart(fromCheckpoint);

        assertThat(nextText(broker.consume("q"))).isEqualTo("a0");
        assertThat(drain()).containsExactly("b0");
    }

    @Test
    void aGroupStaysInOrderWhenTheFormatLevelRises() {
        publish("a0", "a1");
        broker = new RetiredFormats(1).restart(broker);
        publish("a2", "b0", "a3");
        restart(true);
        Delivery running = next(broker.consume("q"));

        assertThat(drain()).containsExactly("b0");
        broker.acknowledge(running);
        assertThat(drain()).containsExactly("a1", "a2", "a3");
    }

    @Test
    void aMessageFromTheEarlierFormatLevelWaitsForALaterOneThatHasStarted() {
        publish("a0");
        broker = new RetiredFormats(1).restart(broker);
        send(message("urgent").property("JMSXGroupID", "a").priority(9));
        Delivery running = next(broker.consume("q"));

        assertThat(drain()).isEmpty();
        broker.acknowledge(running);
        assertThat(drain()).containsExactly("a0");
    }

    @Test
    void aGroupWaitsForItsRunningMessageWhileOthersContinue() {
        publish("a0", "a1", "b0", "a2");
        send(message("plain"));
        Delivery running = next(broker.consume("q"));

        assertThat(drain()).containsExactly("b0", "plain");
        broker.acknowledge(running);

        assertThat(drain()).containsExactly("a1", "a2");
        assertThat(keyRows()).isEmpty();
    }

    @Test
    void theSettingAppliesToMessagesThatArriveAfterwards() {
        broker.change("q", EndpointAttributes.GROUP_ORDER_ENABLED, false);
        publish("a0", "a1");
        broker.change("q", EndpointAttributes.GROUP_ORDER_ENABLED, true);
        publish("b0", "b1");

        assertThat(Stream.generate(() -> nextText(broker.consume("q"))).limit(4))
                .containsExactly("a0", "a1", "b0", null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "JMSPriority = 4"})
    void aTransactionReceivesSeveralMessagesOfItsGroup(String selector) {
        publish("a0", "a1", "a2");
        ConsumerSession holder = bind(selector, "").openSession();
        next(holder);

        assertThat(nextText(bind(selector, "").openSession())).isNull();

        assertThat(nextText(holder)).isEqualTo("a1");
        assertThat(nextText(holder)).isEqualTo("a2");
    }

    @Test
    void aWaitingSessionIsWokenForItsOwnGroup() throws Exception {
        publish("a0");
        ConsumerSession holder = broker.consume("q");
        next(holder);
        ConsumerSession other = broker.consume("q");
        other.whenAvailable(() -> receiveNow(other));
        Future<Delivery> waiting = broker.inBackground(() -> next(holder));

        publish("a1");

        assertThat(text(waiting.get())).isEqualTo("a1");
    }

    @Test
    void theNextConsumerOfAClientSessionContinuesItsGroup() {
        publish("a0", "a1");
        ConsumerFlow first = bind("", "client");
        next(first.openSession());
        first.close();

        assertThat(drain()).isEmpty();
        assertThat(nextText(bind("", "client").openSession())).isEqualTo("a1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRedeliveryDelayHoldsUpOnlyItsGroupAlsoAfterARestart(boolean fromCheckpoint) {
        broker.change("q", EndpointAttributes.REDELIVERY_DELAY_ENABLED, true);
        publish("a0", "a1", "b0");
        fail(next(broker.consume("q")));
        assertThat(drain()).containsExactly("b0");

        restart(fromCheckpoint);

        assertThat(drain()).isEmpty();
        broker.clock.advance(HOUR);
        assertThat(drain()).containsExactly("a0", "a1");
    }

    @Test
    void aFailedMessageDoesNotOvertakeEarlierOnesThatARestartInterrupted() {
        broker.change("q", EndpointAttributes.REDELIVERY_DELAY_ENABLED, true);
        publish("a0", "a1", "a2", "a3", "a4");
        ConsumerSession session = broker.consume("q");
        List<Delivery> running = Stream.generate(() -> next(session)).limit(4).toList();
        fail(running.get(1));
        fail(running.get(3));

        restart(false);
        broker.clock.advance(HOUR);

        assertThat(drain()).containsExactly("a0", "a1", "a2", "a3", "a4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPreparedTransactionHoldsUpItsGroupWhateverThePriority(boolean commits) {
        publish("a0", "a1");
        broker.vpn
                .prepare(BRANCH, WorkUnit.acknowledging(next(broker.consume("q"))))
                .orThrow();
        send(grouped("a-urgent").priority(9));
        assertThat(drain()).isEmpty();
        restart(commits);
        assertThat(drain()).isEmpty();

        (commits ? broker.vpn.commitPrepared(BRANCH) : broker.vpn.rollbackPrepared(BRANCH)).orThrow();

        assertThat(String.join(" ", drain())).isEqualTo(commits ? "a-urgent a1" : "a0 a-urgent a1");
    }

    @Test
    void messagesOfAnXaCommitAreOrdered() {
        broker.vpn.prepare(BRANCH, unit(grouped("a0"), grouped("a1"))).orThrow();
        restart(true);
        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertThat(nextText(broker.consume("q"))).isEqualTo("a0");
        assertThat(drain()).isEmpty();
    }

    @Test
    void aDeadLetterReleasesItsGroupAndRejoinsItWhenRetried() {
        broker.change("q", EndpointAttributes.MAX_REDELIVERY, 1L);
        publish("a0", "a1");
        Delivery poison = next(broker.consume("q"));
        assertThat(drain()).isEmpty();

        fail(poison);
        Delivery running = next(broker.consume("q"));
        messages(EndpointName.DEAD_MESSAGE_QUEUE.text()).retry("");

        assertThat(text(running)).isEqualTo("a1");
        assertThat(drain()).isEmpty();
        broker.acknowledge(running);
        assertThat(drain()).containsExactly("a0");
    }

    @Test
    void aMessageThatNoSelectorMatchesDoesNotHoldUpItsGroup() {
        send(
                grouped("a0").type("other"),
                grouped("a1").type("mine"),
                grouped("a2").type("mine"));
        ConsumerSession first = bind("JMSType = 'mine'", "").openSession();
        ConsumerSession second = bind("JMSType = 'mine'", "").openSession();

        Delivery running = next(first);

        assertThat(text(running)).isEqualTo("a1");
        assertThat(nextText(second)).isNull();
        broker.acknowledge(running);
        assertThat(broker.drain(second)).containsExactly("a2");
        assertThat(drain()).containsExactly("a0");
    }

    @Test
    void aSessionDoesNotContinueItsGroupWithAMessageThatItsSelectorExcludes() {
        send(grouped("a0").type("mine"), grouped("a1").type("other"));
        ConsumerSession holder = bind("JMSType = 'mine'", "").openSession();
        Delivery running = next(holder);
        assertThat(drain()).isEmpty();

        assertThat(nextText(holder)).isNull();

        broker.acknowledge(running);
        assertThat(drain()).containsExactly("a1");
    }

    @Test
    void waitingMessagesExpireAndCanBePurged() {
        send(grouped("a0"), grouped("a1").ttlMillis(1_000), grouped("a2"));
        next(broker.consume("q"));
        assertThat(drain()).isEmpty();

        broker.clock.advance(Duration.ofSeconds(30));
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("q")).isEqualTo(2);

        broker.administration.purge(EndpointKind.QUEUE, "q");
        assertThat(broker.spooled("q")).isOne();
    }

    @Test
    void anotherGroupIsFoundBehindALongBacklog() {
        send(IntStream.range(0, 5_000).mapToObj(i -> grouped("a" + i)).toArray(MessageBuilder[]::new));
        publish("b0");
        next(broker.consume("q"));

        assertThat(drain()).containsExactly("b0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplayKeepsTheOrderAlsoOfMessagesFromBeforeTheSetting(boolean fromCheckpoint) {
        broker.change("q", EndpointAttributes.GROUP_ORDER_ENABLED, false);
        publish("a0", "a1", "b0");
        drain();
        broker.change("q", EndpointAttributes.GROUP_ORDER_ENABLED, true);
        replay();
        publish("a2");
        restart(fromCheckpoint);

        Delivery running = next(broker.consume("q"));

        assertThat(drain()).containsExactly("b0");
        broker.acknowledge(running);
        assertThat(drain()).containsExactly("a1", "a2");
    }

    @Test
    void aCancelledReplayRestoresTheGroupsOfTheBacklog() {
        publish("a0", "a1");
        replay();
        cancelReplay();

        assertThat(nextText(broker.consume("q"))).isEqualTo("a0");
        assertThat(drain()).isEmpty();
        assertThat(keyRows()).hasSize(1);
    }

    @Test
    void aMessageThatAConsumerCannotCarryHoldsUpOnlyItsGroup() {
        publish("a0", "a1", "b0");
        ConsumerSession session = broker.bind("q").openSession();

        session.apply(Objects.requireNonNull(session.take(Duration.ZERO)), DeliveryAction.WITHHOLD);

        assertThat(Objects.requireNonNull(session.take(Duration.ZERO)).message().body())
                .asString()
                .isEqualTo("b0");
        assertThat(session.take(Duration.ZERO)).isNull();
        assertThat(drain()).containsExactly("a0", "a1");
    }

    @Test
    void deletingTheQueueDeletesItsKeys() {
        publish("a0");
        assertThat(keyRows()).hasSize(1);

        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q", -1);

        assertThat(keyRows()).isEmpty();
    }

    private ConsumerFlow bind(String selector, String clientSession) {
        return broker.bind(new BindRequest(
                EndpointKind.QUEUE,
                "q",
                "test",
                selector,
                Prefetch.INHERIT,
                RedeliveryOverride.NONE,
                List.of(),
                clientSession));
    }

    private void publish(String... texts) {
        send(Stream.of(texts).map(GroupOrderTest::grouped).toArray(MessageBuilder[]::new));
    }

    private static MessageBuilder grouped(String text) {
        return message(text).property("JMSXGroupID", text.substring(0, 1));
    }
}
