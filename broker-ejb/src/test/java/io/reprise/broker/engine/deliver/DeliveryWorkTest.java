package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.fixture.Consumers.takeNow;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.fixture.RecordingHandler;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the messages that delivery reads. Without a cache, each of them is a read from the store. */
class DeliveryWorkTest {
    private final TestVpn broker = TestVpn.start(settings -> settings.withCacheBytes(0));
    private final AtomicInteger reads = new AtomicInteger();

    @BeforeEach
    void create() {
        broker.createQueue("dead");
        broker.createQueue(
                "q",
                queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                        .with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true)
                        .with(EndpointAttributes.RESPECT_TTL_ENABLED, true)
                        .with(EndpointAttributes.MAX_REDELIVERY, 1L)
                        .with(EndpointAttributes.DEAD_MSG_QUEUE, "dead"),
                "q");
        broker.script.onRead(reads::incrementAndGet);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JMSCorrelationID = 'c90'",
                "('c90' = (JMSCorrelationID))",
                "JMSMessageID = 'ID:90'",
                "JMSPriority = 4 and JMSCorrelationID = 'c90' AND JMSType IS NULL",
                "JMSCorrelationID IN ('other', 'c90')",
                "JMSCorrelationID = 'ID:90' OR JMSMessageID = 'ID:90'"
            })
    void aSelectorOnIdsReadsOnlyItsMatches(String selector) {
        fill(100, 0);
        assertThat(receiveNow(consume("JMSCorrelationID = 'none'"))).isNull();
        reads.set(0);

        assertThat(browse(selector)).containsExactly("90");
        assertThat(browse(selector)).containsExactly("90");
        assertThat(broker.drain(consume(selector))).containsExactly("90");
        assertThat(reads.get()).isLessThan(10);
    }

    @Test
    void aBrowserAlsoBuildsTheIndexOfMessageIds() {
        fill(300, 0);
        assertThat(browse("JMSMessageID = 'ID:1'")).containsExactly("1");
        reads.set(0);

        assertThat(browse("JMSMessageID = 'ID:299'")).containsExactly("299");
        assertThat(broker.drain(consume("JMSMessageID = 'ID:298'"))).containsExactly("298");
        assertThat(reads.get()).isLessThan(10);
    }

    @Test
    void aScanStopsAtTheTimeOutAndTheNextReceiveContinuesIt() {
        fill(200, 0);
        ConsumerSession session = consume("JMSCorrelationID LIKE '%199'");

        assertThat(receive(session, Duration.ofNanos(1))).isNull();
        assertThat(reads.get()).isLessThan(50);
        assertThat(TestVpn.text(next(session))).isEqualTo("199");
        assertThat(reads.get()).isLessThan(210);
    }

    @Test
    void wakeUpReachesTheMatchingSessionAfterABrowserHasIndexedTheMessage() throws InterruptedException {
        ConsumerSession other = consume("JMSCorrelationID = 'other'");
        ConsumerSession wanted = consume("JMSCorrelationID = 'c0'");
        AtomicInteger wakeUps = new AtomicInteger();
        other.whenAvailable(() -> {});
        wanted.whenAvailable(wakeUps::incrementAndGet);
        fill(1, 0);

        browse("JMSCorrelationID = 'c0'");
        assertThat(receiveNow(other)).isNull();

        broker.backgroundTasks.awaitIdle();
        assertThat(wakeUps).hasValue(1);
    }

    @Test
    void drainingCreditEndsALongSelectorScanAndNewCreditContinuesIt() {
        fill(100, 0);
        ConsumerFlow flow = bind("JMSCorrelationID LIKE '%99'");
        RecordingHandler handler = new RecordingHandler();
        List<Runnable> tasks = new ArrayList<>();
        CreditReceiver receiver = Consumers.openReceiver(broker.vpn, flow, tasks::add, handler);
        broker.script.onRead(() -> {
            if (reads.incrementAndGet() == 50) { // a slow database
                await().pollDelay(Duration.ofMillis(110)).until(() -> true);
            }
        });

        receiver.addCredit(1);
        receiver.drain(handler.drains::add);
        tasks.remove(0).run();

        assertThat(handler.drains).containsExactly(1);
        assertThat(reads.get()).isLessThanOrEqualTo(50);
        receiver.requestOne();
        List.copyOf(tasks).forEach(Runnable::run);
        assertThat(handler.received()).containsExactly("99:1");
    }

    @Test
    void indexedSelectorsFindWhatAFullScanFinds() {
        Random random = new Random(Seeds.seed());
        List<String> forms = List.of(
                "JMSCorrelationID = 'c#'",
                "JMSCorrelationID IN ('c#', 'c0')",
                "JMSCorrelationID = 'c#' AND JMSPriority > 3",
                "JMSCorrelationID = 'c#' OR JMSPriority = 3",
                "NOT JMSCorrelationID = 'c#'",
                "JMSCorrelationID NOT IN ('c#')",
                "JMSCorrelationID <> 'c#'",
                "(JMSCorrelationID = 'c#') = FALSE",
                "JMSMessageID = 'c#'");
        List<Message> model = new ArrayList<>();
        List<String> selectors = new ArrayList<>();
        List<ConsumerSession> sessions = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            Message message = numbered(i)
                    .correlationId(i % 7 == 0 ? null : "c" + random.nextInt(9))
                    .priority(3 + random.nextInt(3))
                    .deliveryTimeMillis(i % 3 == 0 ? broker.clock.millis() + 1 + random.nextInt(30) : 0)
                    .build();
            broker.publish(message).orThrow();
            model.add(message);
            model.sort(Comparator.comparingInt(Message::priority).reversed());
            broker.clock.advance(Duration.ofMillis(1));
            broker.core().dispatch().offerDue();
            if (i % 4 == 0) {
                selectors.add(forms.get(random.nextInt(forms.size())).replace("#", "" + random.nextInt(9)));
                sessions.add(consume(selectors.get(sessions.size())));
            }
            int chosen = random.nextInt(sessions.size());
            Selector selector = Selector.compile(selectors.get(chosen));
            List<Message> matches = model.stream()
                    .filter(each -> selector.matches(new ArrivedMessage(each, 0), 1)
                            && each.deliveryTimeMillis() <= broker.clock.millis())
                    .toList();
            if (i % 10 == 0) {
                assertThat(browse(selector.text()))
                        .isEqualTo(matches.stream().map(DeliveryWorkTest::text).toList());
            }
            Message first = matches.stream().findFirst().orElse(null);
            Delivery delivery = takeNow(sessions.get(chosen));
            assertThat(delivery == null ? null : TestVpn.text(delivery)).isEqualTo(first == null ? null : text(first));
            if (delivery != null && random.nextBoolean()) {
                sessions.get(chosen).present(delivery);
                broker.acknowledge(delivery);
                model.remove(first);
            } else if (delivery != null) {
                sessions.get(chosen).apply(delivery, DeliveryAction.RELEASE);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 0", "200, 0", "20, 1000", "200, 1000"})
    void messagesThatCannotBeDeadLetteredAreNotReadAgainUntilTheyCan(int count, long ttlMillis) {
        broker.change("dead", EndpointAttributes.INGRESS_ENABLED, false);
        fill(count, ttlMillis);
        broker.clock.advance(Duration.ofSeconds(2));
        ConsumerSession session = consume("");
        failAll(session);
        runBackgroundTasks(session);
        reads.set(0);

        runBackgroundTasks(session);
        broker.createQueue("unrelated");
        failAll(session);

        assertThat(reads).hasValue(0);
        assertThat(broker.queueStatistics("q").heldMsgCount()).isEqualTo(count);
        broker.change("dead", EndpointAttributes.INGRESS_ENABLED, true);
        runBackgroundTasks(session);
        assertThat(broker.spooled("dead")).isEqualTo(count);
    }

    @Test
    void expiredMessagesAreDeadLetteredWithoutAConsumerAsSpaceIsFreed() {
        broker.change("dead", EndpointAttributes.MAX_SPOOL_USAGE, 1L);
        for (int i = 0; i < 30; i++) {
            broker.publish(numbered(i).bytes(new byte[190_000]).ttlMillis(1_000).build())
                    .orThrow();
        }
        broker.clock.advance(Duration.ofSeconds(2));

        for (int held = 25; held >= 0; held -= 5) {
            broker.backgroundTasks.runAll();
            broker.backgroundTasks.runAll();
            assertThat(broker.queueStatistics("q").heldMsgCount()).isEqualTo(held);
            assertThat(broker.administration.purge(EndpointKind.QUEUE, "dead")).isEqualTo(5);
        }
    }

    @Test
    void raisingTheDeliveryLimitMakesAnExhaustedMessageDeliverable() {
        broker.change("dead", EndpointAttributes.INGRESS_ENABLED, false);
        fill(1, 0);
        ConsumerSession session = consume("");
        failAll(session);

        broker.change("q", EndpointAttributes.MAX_REDELIVERY, 2L);

        assertThat(next(session).deliveryCount()).isEqualTo(2);
    }

    private void runBackgroundTasks(ConsumerSession session) {
        broker.backgroundTasks.runAll();
        failAll(session);
    }

    private void failAll(ConsumerSession session) {
        for (Delivery next = receiveNow(session); next != null; next = receiveNow(session)) {
            session.apply(next, DeliveryAction.FAIL);
            broker.awaitCommitter();
        }
        broker.awaitCommitter();
    }

    private void fill(int count, long ttlMillis) {
        for (int i = 0; i < count; i++) {
            broker.publish(numbered(i).ttlMillis(ttlMillis).build()).orThrow();
        }
    }

    private static MessageBuilder numbered(int number) {
        return Message.to(TopicName.of("q"))
                .messageId("ID:" + number)
                .correlationId("c" + number)
                .dmqEligible(true)
                .text("" + number);
    }

    private static String text(Message message) {
        return new String(message.body(), StandardCharsets.UTF_8);
    }

    private ConsumerSession consume(String selector) {
        return bind(selector).openSession();
    }

    private ConsumerFlow bind(String selector) {
        return broker.bind(
                new BindRequest(EndpointKind.QUEUE, "q", "test", selector, Prefetch.INHERIT, RedeliveryOverride.NONE));
    }

    private List<String> browse(String selector) {
        Browse browse = broker.browse(EndpointKind.QUEUE, "q", selector);
        List<String> texts = new ArrayList<>();
        for (StoredMessage next = browse.next(); next != null; next = browse.next()) {
            texts.add(text(next.message()));
        }
        return texts;
    }
}
