package io.reprise.broker.it.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.TestSchema;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.JmsQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills a broker process under a stock client that has a {@code failover:} URL. */
@Tag("system")
class AmqpCrashTest {
    private static final JmsQueue ORDERS = new JmsQueue("orders");
    private static final String LAST = "last";

    private final TestSchema schema = TestSchema.create();
    private final AtomicInteger confirmed = new AtomicInteger();
    private final AtomicBoolean stop = new AtomicBoolean();

    @Test
    void everyConfirmedSendSurvivesInOrder() throws Exception {
        int port = FreePort.any();
        var factory = new JmsConnectionFactory(
                "u", "p", "failover:(amqp://127.0.0.1:" + port + ")?failover.maxReconnectDelay=100");
        try (JavaProcess first = start(port);
                JMSContext context = factory.createContext()) {
            var sender = CompletableFuture.runAsync(() -> send(context), task -> new Thread(task).start());
            awaitMoreSends();
            first.close();

            JavaProcess second = start(port);
            try (second) {
                awaitMoreSends();
                stop.set(true);
                sender.get();

                // The client repeats the one send that was unconfirmed at the kill.
                List<String> received = receiveAll(context);
                assertThat(received).hasSizeLessThanOrEqualTo(confirmed.get() + 1);
                assertThat(received.stream().distinct().toList())
                        .isEqualTo(IntStream.range(0, confirmed.get())
                                .mapToObj(Integer::toString)
                                .toList());
            }
        }
    }

    private JavaProcess start(int port) throws IOException {
        JavaProcess broker = JavaProcess.start(
                List.of("-Dreprise.wire.amqp.enabled=true", "-Dreprise.wire.amqp.port=" + port),
                BrokerProcess.class,
                List.of(schema.jdbcUrl(), schema.user(), schema.password()));
        assertThat(broker.awaitLine("port ")).isEqualTo(Integer.toString(port));
        return broker;
    }

    private void awaitMoreSends() {
        int wanted = confirmed.get() + 100;
        await().atMost(Duration.ofMinutes(1)).until(() -> confirmed.get() >= wanted);
    }

    private void send(JMSContext context) {
        while (!stop.get()) {
            context.createProducer().send(ORDERS, confirmed.toString());
            confirmed.incrementAndGet();
        }
        context.createProducer().send(ORDERS, LAST);
    }

    private static List<String> receiveAll(JMSContext context) {
        List<String> received = new ArrayList<>();
        try (JMSConsumer consumer = context.createConsumer(ORDERS)) {
            for (String text = consumer.receiveBody(String.class);
                    !text.equals(LAST);
                    text = consumer.receiveBody(String.class)) {
                received.add(text);
            }
        }
        return received;
    }

    /** Serves AMQP until it is killed. */
    public static final class BrokerProcess {
        private BrokerProcess() {}

        public static void main(String[] arguments) throws IOException {
            try (EmbeddedBroker broker = EmbeddedBroker.start(arguments[0], arguments[1], arguments[2])) {
                broker.createStandardQueue(ORDERS.getQueueName());
                System.out.println("port " + broker.listen("amqp").getPort());
                System.in.readAllBytes();
            }
        }
    }
}
