package io.reprise.broker.it.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.EmbeddedFixture;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.TrafficSample;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.vpn.Broker;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures delivery at two sizes through Jakarta Messaging; see "Scaling" in docs/design/BENCHMARK.md. */
@Tag("bench")
@ParameterizedClass(name = "{0} other queues")
@ValueSource(ints = {0, 1_000})
class DeliveryScalingTest extends EmbeddedFixture {
    private static final String CACHE_SIZE = "reprise.engine.cacheSize";

    /** Every third id belongs to one of this many other queues, each of which keeps only its newest message. */
    @Parameter
    int neighbours;

    private interface Preparation {
        void apply(MessageProducer producer, Message message, int number) throws JMSException;
    }

    private interface Round {
        void run(int number) throws JMSException;
    }

    /** Shrinks the message cache to 1 MiB. It is then always full, so its growth is not mistaken for heap used per message. */
    @BeforeAll
    static void shrinkCache() {
        System.setProperty(CACHE_SIZE, "1");
        restart();
    }

    @BeforeParameterizedClassInvocation
    static void createNeighbours(int count) {
        EndpointSettings lastValue =
                EndpointSettings.clientCreated(EndpointKind.QUEUE).with(EndpointAttributes.MAX_SPOOL_USAGE, 0L);
        for (int i = 0; i < count; i++) {
            broker.administration().createEndpoint(EndpointKind.QUEUE, "neighbour" + i, lastValue, List.of());
        }
    }

    @AfterAll
    static void restoreCache() {
        System.clearProperty(CACHE_SIZE);
    }

    @Test
    void selectorsDoNotSlowDownWithTheBacklog() throws JMSException {
        double[] small = selectById(30_000);
        double[] large = selectById(300_000);
        double local = timedOutScan("local", connection);
        double remote;
        broker.addUser("bench", "secret");
        try (Connection amqp = new JmsConnectionFactory(broker.listen("amqp")).createConnection("bench", "secret")) {
            amqp.start();
            remote = timedOutScan("AMQP", amqp);
        }

        assertThat(large[0]).as("consumer").isLessThan(2 * small[0]);
        assertThat(large[1]).as("browser").isLessThan(2 * small[1]);
        assertThat(local).isLessThan(50);
        assertThat(remote).isLessThan(300);
    }

    private double[] selectById(int backlog) throws JMSException {
        useQueue(settings -> settings.with(EndpointAttributes.PERMISSION, Permission.CONSUME));
        send(backlog, (producer, message, number) -> message.setJMSCorrelationID("c" + (backlog - number)));
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        double consumer = medianMillis("consumer by id, backlog " + backlog, 99, round -> {
            try (MessageConsumer one = session.createConsumer(queue, "JMSCorrelationID = 'c" + (round + 2) + "'")) {
                assertThat(one.receive(TIMEOUT_MILLIS)).isNotNull();
            }
        });
        double browser = medianMillis("browser by id, backlog " + backlog, 99, round -> {
            try (QueueBrowser one = session.createBrowser(queue, "JMSCorrelationID = 'c1'")) {
                Enumeration<?> found = one.getEnumeration();
                assertThat(Collections.list(found)).hasSize(1);
            }
        });
        return new double[] {consumer, browser};
    }

    private double timedOutScan(String client, Connection consumerConnection) throws JMSException {
        Session session = consumerConnection.createSession();
        return medianMillis("receive(20) without a match, " + client, 3, round -> {
            try (MessageConsumer one = session.createConsumer(session.createQueue(queue.getQueueName()), "n = 1")) {
                assertThat(one.receive(20)).isNull();
            }
        });
    }

    @Test
    void aDelayedMessageCostsAtMost32Bytes() throws JMSException {
        Random random = new Random(1);
        Preparation delay =
                (producer, message, number) -> producer.setDeliveryDelay(3_600_000L + random.nextInt(86_400_000));
        send(10_000, delay);
        reconnect();
        send(10_000, delay);
        long before = heapBytes();
        send(20_000, delay);
        report("B per delayed message, 20000", (heapBytes() - before) / 20_000.0);
        send(180_000, delay);
        double running = report("B per delayed message, 200000", (heapBytes() - before) / 200_000.0);
        reconnect();
        assertThat(statistics().delayedMsgCount()).isEqualTo(220_000);
        send(10_000, (producer, message, number) -> {});
        double restarted = report("B per delayed message, restarted", (heapBytes() - before) / 200_000.0);

        assertThat(running).isLessThanOrEqualTo(32);
        assertThat(restarted).isLessThanOrEqualTo(32);
    }

    @Test
    void failedAndDeadMessagesCostAtMost32Bytes() throws JMSException {
        double failed = bytesPerFailure(
                "failed",
                settings -> settings.with(EndpointAttributes.REDELIVERY_DELAY_ENABLED, true)
                        .with(EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED, false)
                        .with(EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL, 3_600_000L)
                        .with(EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL, 3_600_000L));
        double dead = bytesPerFailure("dead", settings -> settings.with(EndpointAttributes.MAX_REDELIVERY, 1L));

        assertThat(failed).isLessThanOrEqualTo(32);
        assertThat(dead).isLessThanOrEqualTo(32);
    }

    @Test
    void aDeadLetterAmongManyConsumedMessagesCostsLessThan150Bytes() throws JMSException {
        int letters = Integer.getInteger("bench.deadLetters", 10_000);
        useQueue(settings -> settings);
        leaveDeadLetters(500);
        long before = heapBytesWithoutNeighbours();

        leaveDeadLetters(letters);

        assertThat(report(
                        "B per sparse dead letter, " + letters,
                        (double) (heapBytesWithoutNeighbours() - before) / letters))
                .isLessThan(150);
    }

    /** The neighbours' traffic charts grow with the test's duration. The first sample after their deletion drops those. */
    private long heapBytesWithoutNeighbours() {
        for (int i = 0; i < neighbours; i++) {
            broker.administration().deleteEndpoint(EndpointKind.QUEUE, "neighbour" + i, -1);
        }
        long deletedSecond = Instant.now().getEpochSecond();
        await().atMost(Duration.ofMinutes(1)).until(() -> neighbours == 0 || hasTrafficSampleAfter(deletedSecond));
        long bytes = heapBytes();
        createNeighbours(neighbours);
        return bytes;
    }

    /** A chart's last point is the current reading, not a sample. */
    private static boolean hasTrafficSampleAfter(long second) {
        List<TrafficSample> chart =
                ((BrokerSpi) broker.broker()).administration(Broker.DEFAULT_VPN).recentTraffic();
        return chart.size() > 1 && chart.get(chart.size() - 2).epochSecond() > second;
    }

    /** Dead-letters one of every 260 messages, and deletes the others. */
    private void leaveDeadLetters(int count) throws JMSException {
        EndpointMessages messages = broker.administration().messages(EndpointKind.QUEUE, queue.getQueueName());
        for (int left = count; left > 0; left -= 100) {
            send(26_000, (producer, message, number) -> message.setJMSType(number % 260 == 0 ? "dead" : null));
            assertThat(messages.deadLetter("JMSType = 'dead'")).isEqualTo(100);
            messages.delete("");
        }
    }

    private double bytesPerFailure(String kind, UnaryOperator<EndpointSettings> change) throws JMSException {
        useQueue(change);
        sendAndFail(6_000);
        long before = heapBytesAfterFailures();
        sendAndFail(6_000);
        report("B per " + kind + " message, 6000", (heapBytesAfterFailures() - before) / 6_000.0);
        sendAndFail(54_000);
        return report("B per " + kind + " message, 60000", (heapBytesAfterFailures() - before) / 60_000.0);
    }

    /** The broker drops the tokens of failed deliveries after a collection: in a background task, or at once with the next delivery. */
    private long heapBytesAfterFailures() throws JMSException {
        heapBytes();
        try (Session session = session(Session.AUTO_ACKNOWLEDGE)) {
            Queue other = session.createTemporaryQueue();
            session.createProducer(other).send(session.createMessage());
            assertThat(session.createConsumer(other).receive(TIMEOUT_MILLIS)).isNotNull();
        }
        return heapBytes();
    }

    private void sendAndFail(int count) throws JMSException {
        send(count, (producer, message, number) -> {});
        try (Session session = session(Session.SESSION_TRANSACTED)) {
            MessageConsumer consumer = session.createConsumer(queue);
            for (int i = 1; i <= count; i++) {
                assertThat(consumer.receive(TIMEOUT_MILLIS)).isNotNull();
                if (i % 200 == 0) {
                    session.rollback();
                }
            }
        }
        await().atMost(Duration.ofMillis(TIMEOUT_MILLIS))
                .until(() -> statistics().inFlightMsgCount() == 0);
    }

    @Test
    void receivingDoesNotSlowDownWithThePartitionCount() throws JMSException {
        receiveFromPartitions(10);
        receiveFromPartitions(0);
        double few = receiveFromPartitions(100);

        assertThat(receiveFromPartitions(1_000)).isLessThan(2 * few);
    }

    private double receiveFromPartitions(long partitions) throws JMSException {
        useQueue(settings -> settings.with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                .with(EndpointAttributes.PARTITION_COUNT, partitions));
        send(20_000, (producer, message, number) -> message.setStringProperty("JMSXGroupID", "g" + number));
        Session session = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);
        return medianMillis("100 receives and a commit, partitions " + partitions, 99, round -> {
            for (int i = 0; i < 100; i++) {
                assertThat(consumer.receive(TIMEOUT_MILLIS)).isNotNull();
            }
            session.commit();
        });
    }

    private void useQueue(UnaryOperator<EndpointSettings> change) throws JMSException {
        String name = "q-" + UUID.randomUUID();
        EndpointSettings settings = change.apply(EndpointSettings.clientCreated(EndpointKind.QUEUE));
        broker.administration().createEndpoint(EndpointKind.QUEUE, name, settings, List.of());
        queue = session(Session.AUTO_ACKNOWLEDGE).createQueue(name);
    }

    private void send(int count, Preparation preparation) throws JMSException {
        try (Session session = session(Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(queue);
            MessageProducer toNeighbours = session.createProducer(null);
            Random random = new Random(Seeds.seed());
            for (int i = 0; i < count; i++) {
                Message message = session.createTextMessage("m");
                preparation.apply(producer, message, i);
                producer.send(message);
                if (neighbours > 0 && i % 2 == 1) {
                    toNeighbours.send(
                            session.createQueue("neighbour" + random.nextInt(neighbours)), session.createMessage());
                }
                if (i % 200 == 199) {
                    session.commit();
                }
            }
        }
    }

    private void reconnect() throws JMSException {
        connection.close();
        restart();
        connection = broker.connectionFactory().createConnection();
    }

    private static double medianMillis(String label, int rounds, Round round) throws JMSException {
        double[] millis = new double[rounds];
        for (int i = 0; i < rounds; i++) {
            long start = System.nanoTime();
            round.run(i);
            millis[i] = (System.nanoTime() - start) / 1e6;
        }
        report(label + ", first ms", millis[0]);
        Arrays.sort(millis);
        return report(label + ", median ms", millis[rounds / 2]);
    }

    /** The serial collector leaves some garbage in place in three of four full collections. */
    private static long heapBytes() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryPoolMXBeans().stream()
                            .filter(pool -> pool.getCollectionUsage() != null)
                            .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                            .sum());
        }
        return least;
    }

    private static double report(String label, double value) {
        System.out.printf("scaling: %s: %.2f%n", label, value);
        return value;
    }
}
