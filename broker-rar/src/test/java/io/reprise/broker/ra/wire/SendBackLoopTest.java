package io.reprise.broker.ra.wire;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A loop that polls until it gets null, and sends non-persistent messages back to its queue, ends as it did in release 1.5. Several sends in a row
 * are still seen. Node 0 owns the VPN.
 */
@Tag("no-linked-rerun")
@ParameterizedClass(name = "{0} on node {1}")
@CsvSource({"local, 0", "local, 1", "amqp, 0", "amqp, 1"})
class SendBackLoopTest {
    private static final Duration SLOW_DISK = Duration.ofMillis(50);

    /** A loop has a further round whenever the machine stalls for as long as a commit takes. */
    private static final int ENDLESS = 30;

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes(settings -> settings.withSendWait(Duration.ofDays(1)));

    private final String client;
    private final int node;
    private final JMSContext context;

    SendBackLoopTest(String client, int node) {
        this.client = client;
        this.node = node;
        context = connect("", JMSContext.DUPS_OK_ACKNOWLEDGE);
    }

    @ParameterizedTest(name = "{0} messages, appending ''{1}''")
    @CsvSource({"1, ''", "1, +", "3, ''", "3, +"})
    void endsAndEndsAgainInItsNextRun(int messages, String suffix) {
        store(messages);
        JMSConsumer consumer = consumer();

        assertThat(sendBack(() -> poll(consumer), body -> body + suffix)).isBetween(messages, ENDLESS - 1);

        send(consumer.receiveBody(String.class) + suffix);
        assertThat(sendBack(() -> poll(consumer), body -> body + suffix)).isLessThan(ENDLESS);
    }

    @ParameterizedTest(name = "{0} messages")
    @ValueSource(ints = {1, 3})
    void endsAlthoughItHasSentItsFirstMessagesItself(int messages) {
        store(0);
        JMSConsumer consumer = consumer();
        IntStream.range(0, messages).forEach(i -> send("job " + i));

        assertThat(sendBack(() -> poll(consumer), body -> body + "+")).isBetween(messages, ENDLESS - 1);
    }

    @ParameterizedTest(name = "audit first: {0}")
    @ValueSource(booleans = {false, true})
    void endsAlthoughItAlsoSendsToATopicFromWhichItHasOnceReceived(boolean isAuditFirst) {
        JMSProducer producer = context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        Runnable audit = () -> producer.send(context.createTopic("audit"), "failed");
        try (JMSConsumer events = context.createConsumer(context.createTopic("audit"))) {
            audit.run();
            assertThat(events.receiveNoWait()).isNotNull();
        }
        store(3);
        JMSConsumer consumer = consumer();

        int rounds = loop(() -> poll(consumer), body -> {
            Runnable back = () -> send(body);
            (isAuditFirst ? List.of(audit, back) : List.of(back, audit)).forEach(Runnable::run);
        });

        assertThat(rounds).isBetween(3, ENDLESS - 1);
    }

    /** The broker answers a send with a duplicate id only after the commit in progress, and uploads a large body first. */
    @ParameterizedTest(name = "{0} more bytes, to {1}")
    @CsvSource({"0, queue", "0, another topic", "300000, queue"})
    void endsAlthoughItsSendsAreAnsweredLate(int bytes, String target) {
        assumeTrue(client.equals("amqp"), "In the server, such a send returns only with its answer");
        store(3);
        nodes.node(0).administration().addSubscription(EndpointKind.QUEUE, "orders", TopicFilter.of("retry"));
        JMSConsumer consumer = consumer();
        Destination back = target.equals("queue") ? context.createQueue("orders") : context.createTopic("retry");
        JMSProducer producer = context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        nodes.store().slowAppends(released::join);

        try {
            assertThat(CompletableFuture.supplyAsync(() -> Stream.generate(() -> poll(consumer))
                            .takeWhile(Objects::nonNull)
                            .map(body ->
                                    producer.setProperty("_AMQ_DUPL_ID", body).send(back, body + " ".repeat(bytes)))
                            .toList()
                            .size()))
                    .succeedsWithin(SOON)
                    .isEqualTo(3);
        } finally {
            released.complete(true);
        }
    }

    @Test
    void endsAlthoughItAwaitsACompletionListener() {
        assumeTrue(client.equals("amqp"), "In the server, the listener is called only once the message is stored");
        store(1);
        JMSConsumer consumer = consumer();

        assertThat(loop(() -> poll(consumer), body -> sendAsynchronously(body).join()))
                .isBetween(1, ENDLESS - 1);
    }

    private CompletableFuture<Message> sendAsynchronously(String body) {
        CompletableFuture<Message> sent = new CompletableFuture<>();
        context.createProducer()
                .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                .setAsync(new CompletionListener() {
                    @Override
                    public void onCompletion(Message message) {
                        sent.complete(message);
                    }

                    @Override
                    public void onException(Message message, Exception failure) {
                        sent.completeExceptionally(failure);
                    }
                })
                .send(context.createQueue("orders"), body);
        return sent;
    }

    @Test
    void endsAlthoughItNeverAcknowledges() {
        store(3);
        JMSContext unacknowledged = connect("", JMSContext.CLIENT_ACKNOWLEDGE);
        JMSConsumer consumer = unacknowledged.createConsumer(context.createQueue("orders"));

        assertThat(loop(() -> poll(consumer), body -> send(unacknowledged, body)))
                .isBetween(3, ENDLESS - 1);
    }

    @ParameterizedTest(name = "{0} messages, acknowledging: {1}")
    @CsvSource({"1, true", "3, true", "3, false"})
    void endsAlthoughAnotherConnectionAndThreadSendsBack(int messages, boolean acknowledges) {
        store(messages);
        JMSConsumer consumer = (acknowledges ? context : connect("", JMSContext.CLIENT_ACKNOWLEDGE))
                .createConsumer(context.createQueue("orders"));
        JMSContext other = connect("?jms.forceSyncSend=true", JMSContext.AUTO_ACKNOWLEDGE);

        assertThat(loop(
                        () -> poll(consumer),
                        body -> CompletableFuture.runAsync(() -> send(other, body))
                                .join()))
                .isBetween(messages, ENDLESS - 1);
    }

    @ParameterizedTest(name = "appending ''{0}''")
    @ValueSource(strings = {"", "+"})
    void endsAlthoughEachPollHasItsOwnConsumer(String suffix) {
        store(1);
        Supplier<@Nullable String> pollOnce = () -> {
            try (JMSConsumer consumer = consumer()) {
                return poll(consumer);
            }
        };

        assertThat(sendBack(pollOnce, body -> body + suffix)).isBetween(1, ENDLESS - 1);
    }

    @ParameterizedTest(name = "after {0} nulls")
    @ValueSource(ints = {1, 2})
    void endsAlthoughTheMessageIsSentBackLater(int nulls) {
        store(1);
        JMSConsumer consumer = consumer();
        Supplier<@Nullable String> pollBatch = () -> {
            String first = poll(consumer);
            IntStream.range(0, nulls).forEach(i -> poll(consumer));
            return first;
        };

        assertThat(sendBack(pollBatch, body -> body + "+")).isBetween(1, ENDLESS - 1);
    }

    /** Over AMQP, each round has its own connection, because a connection may send back all that it has received. */
    @ParameterizedTest(name = "{0} at a time, until null: {1}")
    @CsvSource({"2, false", "2, true", "10, false", "10, true"})
    void severalSendsInARowAreSeenInEveryRound(int messages, boolean untilNull) {
        store(0);
        List<String> bodies =
                IntStream.range(0, messages).mapToObj(i -> "message " + i).toList();

        for (int round = 0; round < 4; round++) {
            try (JMSContext own = connect("", JMSContext.DUPS_OK_ACKNOWLEDGE)) {
                JMSConsumer consumer = own.createConsumer(own.createQueue("orders"));
                bodies.forEach(body -> send(own, body));

                assertThat(receive(consumer, untilNull ? messages + 1 : messages))
                        .isEqualTo(bodies);
            }
        }
    }

    private void store(int messages) {
        CompletableFuture.runAsync(() -> IntStream.range(0, messages).forEach(i -> nodes.put(node, "job " + i)))
                .join();
        nodes.slowDownTheDisk(SLOW_DISK);
    }

    private int sendBack(Supplier<@Nullable String> poll, UnaryOperator<String> change) {
        return loop(poll, body -> send(change.apply(body)));
    }

    /** In any release, a loop goes on if its messages are stored before it has worked off the others. So the disk gets slower with each round. */
    private int loop(Supplier<@Nullable String> poll, Consumer<String> step) {
        int rounds = 0;
        for (String body = poll.get(); body != null && rounds < ENDLESS; body = poll.get()) {
            nodes.slowDownTheDisk(SLOW_DISK.multipliedBy(1 + rounds / 3));
            step.accept(body);
            rounds++;
        }
        nodes.slowDownTheDisk(SLOW_DISK);
        return rounds;
    }

    private static List<String> receive(JMSConsumer consumer, int polls) {
        return Stream.generate(() -> poll(consumer))
                .limit(polls)
                .takeWhile(Objects::nonNull)
                .toList();
    }

    private static @Nullable String poll(JMSConsumer consumer) {
        return consumer.receiveBodyNoWait(String.class);
    }

    private JMSConsumer consumer() {
        return context.createConsumer(context.createQueue("orders"));
    }

    private JMSContext connect(String amqpQuery, int mode) {
        return nodes.closedLater(
                (client.equals("amqp") ? nodes.amqp(node, amqpQuery) : nodes.local(node)).createContext(mode));
    }

    private void send(String body) {
        send(context, body);
    }

    private static void send(JMSContext context, String body) {
        context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(context.createQueue("orders"), body);
    }
}
