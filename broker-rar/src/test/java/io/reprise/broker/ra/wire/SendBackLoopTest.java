package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A loop that polls until it gets null, and sends non-persistent messages back to its queue, ends as it did in release 1.5. A client that sends and
 * receives in turn still sees each message. Node 0 owns the VPN.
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

    private final int node;
    private final JMSContext context;

    SendBackLoopTest(String client, int node) {
        this.node = node;
        context = nodes.closedLater((client.equals("amqp") ? nodes.amqp(node, "") : nodes.local(node))
                .createContext(JMSContext.DUPS_OK_ACKNOWLEDGE));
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

        assertThat(sendBack(pollBatch, body -> body)).isBetween(1, ENDLESS - 1);
    }

    @ParameterizedTest(name = "{0} at a time, until null: {1}")
    @CsvSource({"1, false", "1, true", "10, false", "10, true"})
    void aClientThatSendsAndReceivesInTurnSeesEachMessage(int messages, boolean untilNull) {
        store(1);
        JMSConsumer consumer = consumer();
        assertThat(receive(consumer, 2)).hasSize(1);

        for (int round = 0; round < 4; round++) {
            String prefix = "round " + round + ", message ";
            List<String> bodies =
                    IntStream.range(0, messages).mapToObj(i -> prefix + i).toList();
            bodies.forEach(this::send);

            assertThat(receive(consumer, untilNull ? messages + 1 : messages)).isEqualTo(bodies);
        }
    }

    private void store(int messages) {
        CompletableFuture.runAsync(() -> IntStream.range(0, messages).forEach(i -> nodes.put(node, "job " + i)))
                .join();
        nodes.slowDownTheDisk(SLOW_DISK);
    }

    private int sendBack(Supplier<@Nullable String> poll, UnaryOperator<String> change) {
        int rounds = 0;
        for (String body = poll.get(); body != null && rounds < ENDLESS; body = poll.get()) {
            send(change.apply(body));
            rounds++;
        }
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

    private void send(String body) {
        context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(context.createQueue("orders"), body);
    }
}
