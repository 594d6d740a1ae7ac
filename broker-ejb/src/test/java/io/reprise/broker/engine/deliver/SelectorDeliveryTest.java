package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests consumers with selectors. Each receives only matching messages, and unmatched messages block no consumer
 * [LOG.md L14].
 */
class SelectorDeliveryTest {
    /** The cache is small, so a message that is read twice comes from the store twice. */
    private TestVpn broker =
            TestVpn.start(settings -> TestVpn.withTimedMarks(settings).withCacheBytes(1 << 20));

    @BeforeEach
    void create() {
        broker.createQueue(
                "q",
                queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                        .with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true),
                "q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private ConsumerFlow bind(String selector) {
        return broker.bind(
                new BindRequest(EndpointKind.QUEUE, "q", "test", selector, Prefetch.INHERIT, RedeliveryOverride.NONE));
    }

    private ConsumerSession consume(String selector) {
        return bind(selector).openSession();
    }

    private static Message coloured(String colour, String text) {
        return Message.to(TopicName.of("q"))
                .property("colour", colour)
                .text(text)
                .build();
    }

    private void publish(String colour, String text) {
        broker.publish(coloured(colour, text)).orThrow();
    }

    @Test
    void selectorsGetTheirMatchesAndAnUnfilteredConsumerGetsTheRest() {
        publish("red", "r1");
        publish("blue", "b1");
        publish("green", "g1");
        publish("red", "r2");
        publish("blue", "b2");
        ConsumerSession red = consume("colour = 'red'");
        ConsumerSession blue = consume("colour = 'blue'");
        ConsumerSession all = consume("");

        assertThat(nextText(blue)).isEqualTo("b1");
        assertThat(broker.drain(red)).containsExactly("r1", "r2");
        assertThat(broker.drain(blue)).containsExactly("b2");
        assertThat(broker.drain(all)).containsExactly("g1");
    }

    @Test
    void unmatchedMessagesStayQueuedAndBlockNoConsumer() {
        for (int i = 0; i < 100; i++) {
            publish("black", "x" + i);
        }
        publish("red", "r");
        ConsumerSession red = consume("colour = 'red'");

        assertThat(broker.drain(red)).containsExactly("r");
        assertThat(broker.spooled("q")).isEqualTo(100);
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
        assertThat(broker.drain(consume(""))).hasSize(100).startsWith("x0", "x1");
    }

    @Test
    void evaluatingASelectorDoesNotClaimTheMessage() throws Exception {
        publish("blue", "b1");
        ConsumerSession red = consume("colour = 'red'");
        Future<Delivery> waiting = broker.inBackground(() -> receive(red, TOO_LATE));

        assertThat(broker.drain(consume(""))).containsExactly("b1");
        publish("red", "r1");

        assertThat(text(waiting.get(SOON_SECONDS, TimeUnit.SECONDS))).isEqualTo("r1");
    }

    @Test
    void wakeUpIsPassedOnWhenTheSelectorDoesNotMatch() throws Exception {
        ConsumerSession red = consume("colour = 'red'");
        ConsumerSession green = consume("colour = 'green'");
        ConsumerSession all = consume("");
        CountDownLatch taken = new CountDownLatch(1);
        receiveWhenSignalled(red);
        receiveWhenSignalled(green);
        assertThat(receiveNow(all)).isNull();
        all.whenAvailable(() -> {
            if (receiveNow(all) != null) {
                taken.countDown();
            }
        });

        publish("blue", "b1");

        assertThat(taken.await(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    private static void receiveWhenSignalled(ConsumerSession session) {
        assertThat(receiveNow(session)).isNull();
        session.whenAvailable(() -> receiveNow(session));
    }

    @Test
    void returnedMessageIsEvaluatedAgain() {
        publish("red", "r1");
        publish("black", "x");
        publish("red", "r2");
        ConsumerSession red = consume("colour = 'red'");
        ConsumerSession all = consume("");
        Delivery taken = next(all);
        assertThat(nextText(red)).isEqualTo("r2");

        all.apply(taken, DeliveryAction.RELEASE);
        broker.awaitCommitter(); // the return may need a commit before the message is offered again

        assertThat(nextText(red)).isEqualTo("r1");
    }

    @Test
    void laterSelectorReceivesMessagesPrefetchedByOtherConsumers() {
        for (int i = 1; i <= 5; i++) {
            publish(i == 3 ? "red" : "blue", "m" + i);
        }
        ConsumerSession all = consume("");
        assertThat(nextText(all)).isEqualTo("m1");

        ConsumerFlow red = bind("colour = 'red'");
        assertThat(nextText(red.openSession())).isEqualTo("m3");
        red.close();

        assertThat(nextText(all)).isEqualTo("m2");
        assertThat(nextText(all)).isEqualTo("m4");
    }

    @Test
    void failedMessageIsEvaluatedWithItsNewDeliveryCount() {
        publish("red", "r1");
        publish("red", "r2");
        ConsumerSession first = consume("JMSXDeliveryCount = 1");
        ConsumerSession again = consume("JMSXDeliveryCount > 1");
        assertThat(nextText(again)).isNull();

        first.apply(next(first), DeliveryAction.FAIL);
        broker.awaitCommitter();

        assertThat(broker.drain(first)).containsExactly("r2");
        assertThat(broker.drain(again)).containsExactly("r1");
    }

    @Test
    void matchingMessagesAreDeliveredInPriorityOrder() {
        for (int i = 0; i < 20; i++) {
            broker.publish(Message.to(TopicName.of("q"))
                            .priority(i * 3 % 10)
                            .property("n", i)
                            .text(i * 3 % 10 + "." + i)
                            .build())
                    .orThrow();
        }

        assertThat(broker.drain(consume("n > 10 AND JMSPriority < 6")))
                .containsExactly("5.15", "4.18", "3.11", "2.14", "1.17");
    }

    @Test
    void exclusiveQueueUsesOnlyTheActiveConsumersSelector() {
        broker.change("q", EndpointAttributes.ACCESS_TYPE, AccessType.EXCLUSIVE);
        publish("red", "r");
        publish("blue", "b");
        ConsumerFlow red = bind("colour = 'red'");
        ConsumerSession redSession = red.openSession();
        ConsumerSession blue = consume("colour = 'blue'");

        assertThat(nextText(blue)).isNull();
        assertThat(broker.drain(redSession)).containsExactly("r");
        red.close();
        assertThat(broker.drain(blue)).containsExactly("b");
    }

    @Test
    void aBadSelectorIsRefusedAndNothingIsBound() {
        assertThatThrownBy(() -> bind("colour = "))
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refused -> assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_SELECTOR))
                .hasMessageContaining("colour = ")
                .hasMessageContaining("line 1, column");

        assertThat(broker.queueStatistics("q").bindCount()).isZero();
    }

    @Test
    void aLargeBacklogThatDoesNotMatchIsReadOnce() {
        int backlog = 200_000;
        WorkUnit unit = new WorkUnit();
        for (int i = 0; i < backlog; i++) {
            unit.publish(coloured("black", "x"));
            if (i % 1_000 == 999) {
                broker.vpn.commit(unit).orThrow();
                unit = new WorkUnit();
            }
        }
        ConsumerSession red = consume("colour = 'red'");
        assertThat(nextText(red)).isNull();
        AtomicInteger reads = new AtomicInteger();
        broker.script.onRead(reads::incrementAndGet);

        for (int i = 0; i < 200; i++) {
            publish("red", "r" + i);
            assertThat(nextText(red)).isEqualTo("r" + i);
        }

        assertThat(reads.get()).isLessThanOrEqualTo(200);
    }

    @Test
    void messageIsEvaluatedAgainAfterAFailedRead() {
        publish("red", "r1");
        broker = broker.restarted();
        ConsumerSession red = consume("colour = 'red'");
        broker.script.failNextRead();

        assertThatThrownBy(() -> receiveNow(red))
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refused -> assertThat(refused.code()).isEqualTo(ErrorCode.DATABASE_UNAVAILABLE));

        assertThat(nextText(red)).isEqualTo("r1");
    }

    @Test
    void topicEndpointStoresOnlyMessagesThatMatchItsSelector() {
        broker.createTopicEndpoint("red", topicEndpointWithSelector("colour = 'red'"), "q");
        publish("red", "r1");
        publish("blue", "b1");
        broker = broker.restarted();
        publish("blue", "b2");
        publish("red", "r2");

        assertThat(broker.drain(bindTopicEndpoint("red").openSession())).containsExactly("r1", "r2");
        assertThat(broker.spooled("q")).isEqualTo(4);
    }

    @Test
    void changedTopicEndpointSelectorAppliesOnlyToLaterMessages() {
        broker.createTopicEndpoint("some", topicEndpointWithSelector("colour = 'red'"), "q");
        publish("red", "r1");

        broker.administration.changeEndpoint(
                EndpointKind.TOPIC_ENDPOINT, "some", topicEndpointWithSelector("colour = 'blue'"), -1);
        publish("red", "r2");
        publish("blue", "b1");

        assertThat(broker.drain(bindTopicEndpoint("some").openSession())).containsExactly("r1", "b1");
    }

    @Test
    void invalidSelectorFailsTopicEndpointCreationAndChange() {
        broker.createTopicEndpoint("some", topicEndpointWithSelector("colour = 'red'"), "q");

        assertInvalid(() -> broker.createTopicEndpoint("bad", topicEndpointWithSelector("colour ="), "q"));
        assertInvalid(() -> broker.administration.changeEndpoint(
                EndpointKind.TOPIC_ENDPOINT, "some", topicEndpointWithSelector("colour ="), -1));

        assertThat(broker.administration.endpoint(EndpointKind.TOPIC_ENDPOINT, "bad"))
                .isEmpty();
        publish("blue", "b1");
        assertThat(broker.drain(bindTopicEndpoint("some").openSession())).isEmpty();
    }

    private static void assertInvalid(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refused -> assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_SELECTOR));
    }

    private static EndpointSettings topicEndpointWithSelector(String selector) {
        return TestVpn.topicEndpoint().with(EndpointAttributes.SELECTOR, selector);
    }

    private ConsumerFlow bindTopicEndpoint(String name) {
        return broker.bind(new BindRequest(EndpointKind.TOPIC_ENDPOINT, name, "test"));
    }

    /** Sessions with and without selectors fail, release and close at random, on several threads. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("slow")
    void concurrentSelectorConsumersAcknowledgeEachMessageOnce(long seed) throws Exception {
        int messages = 3_000;
        List<String> selectors =
                List.of("n < 1000", "n BETWEEN 500 AND 2000", "colour = 'red'", "colour <> 'red' AND n > 1500", "");
        Map<Long, Boolean> inFlight = new ConcurrentHashMap<>();
        AtomicInteger done = new AtomicInteger();
        List<Future<Boolean>> running = new ArrayList<>();
        running.add(broker.inBackground(() -> {
            for (int i = 0; i < messages; i++) {
                broker.vpn.submit(WorkUnit.publishing(Message.to(TopicName.of("q"))
                        .property("n", i)
                        .property("colour", i % 2 == 0 ? "red" : "blue")
                        .text("m")
                        .build()));
            }
            return true;
        }));
        for (int i = 0; i < 6; i++) {
            Random random = new Random(seed * 100 + i);
            running.add(broker.inBackground(() -> consumeAll(selectors, random, inFlight, done, messages)));
        }

        for (Future<Boolean> future : running) {
            assertThat(future.get(60, TimeUnit.SECONDS)).isTrue();
        }

        assertThat(done.get()).isEqualTo(messages);
        broker.awaitCommitter();
        assertThat(broker.spooled("q")).isZero();
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
    }

    private boolean consumeAll(
            List<String> selectors, Random random, Map<Long, Boolean> inFlight, AtomicInteger done, int messages) {
        ConsumerFlow flow = bind(selectors.get(random.nextInt(selectors.size())));
        ConsumerSession session = flow.openSession();
        while (done.get() < messages) {
            Delivery delivery = receive(session, Duration.ofMillis(5));
            if (delivery != null) {
                assertThat(inFlight.putIfAbsent(delivery.msgId(), true)).isNull();
                settle(session, delivery, random, inFlight, done);
            }
            if (random.nextInt(40) == 0) {
                flow.close();
                session.close();
                flow = bind(selectors.get(random.nextInt(selectors.size())));
                session = flow.openSession();
            }
        }
        flow.close();
        session.close();
        return true;
    }

    private void settle(
            ConsumerSession session,
            Delivery delivery,
            Random random,
            Map<Long, Boolean> inFlight,
            AtomicInteger done) {
        switch (random.nextInt(6)) {
            case 0 -> {
                inFlight.remove(delivery.msgId());
                session.apply(delivery, DeliveryAction.FAIL);
            }
            case 1 -> {
                inFlight.remove(delivery.msgId());
                session.apply(delivery, DeliveryAction.RELEASE);
            }
            default -> {
                broker.acknowledge(delivery);
                done.incrementAndGet();
            }
        }
    }

    /** Two sessions of a flow share its scan position. Each message must be delivered once, without polling. */
    @Test
    void blockedSessionsAreWokenForEveryMatchingMessage() throws Exception {
        int messages = 2_000;
        ConsumerFlow red = bind("colour = 'red'");
        ConsumerFlow blue = bind("colour = 'blue'");
        AtomicInteger reds = new AtomicInteger();
        AtomicInteger blues = new AtomicInteger();
        List<Future<Boolean>> running = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            ConsumerSession redSession = red.openSession();
            ConsumerSession blueSession = blue.openSession();
            running.add(broker.inBackground(() -> takeAll(red, redSession, reds, messages)));
            running.add(broker.inBackground(() -> takeAll(blue, blueSession, blues, messages)));
        }

        for (int i = 0; i < 2 * messages; i++) {
            broker.vpn.submit(WorkUnit.publishing(coloured(i % 2 == 0 ? "red" : "blue", "m")));
        }

        for (Future<Boolean> future : running) {
            assertThat(future.get(60, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(reds.get()).isEqualTo(messages);
        assertThat(blues.get()).isEqualTo(messages);
    }

    private boolean takeAll(ConsumerFlow flow, ConsumerSession session, AtomicInteger count, int messages) {
        while (count.get() < messages) {
            Delivery delivery = receive(session, Duration.ofMinutes(1));
            if (delivery == null) {
                return count.get() == messages;
            }
            broker.acknowledge(delivery);
            if (count.incrementAndGet() == messages) {
                flow.close();
            }
        }
        return true;
    }
}
