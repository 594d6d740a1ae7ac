package io.reprise.broker.it.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.EmbeddedFixture;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a case that TIBCO documents as a limitation of EMS. Five messages are prefetched, and the application receives
 * the first and then terminates, four times in a row. EMS moves all five to the undelivered queue; Reprise moves only
 * the first.
 */
class UndeliveredTest extends EmbeddedFixture {
    private static final int LIMIT = 4;
    private static final int MESSAGES = 5;

    /** How the application terminates after receiving the first message. */
    enum Termination {
        CONNECTION_CLOSED {
            @Override
            void receiveAndTerminate(UndeliveredTest test) throws JMSException {
                Session session = test.session(Session.CLIENT_ACKNOWLEDGE);
                MessageConsumer consumer = session.createConsumer(test.queue);
                assertThat(text(consumer.receive(TIMEOUT_MILLIS))).isEqualTo("m1");
                test.reconnect();
            }
        },
        TRANSACTED_SESSION_CLOSED {
            @Override
            void receiveAndTerminate(UndeliveredTest test) throws JMSException {
                try (Session session = test.session(Session.SESSION_TRANSACTED)) {
                    assertThat(text(session.createConsumer(test.queue).receive(TIMEOUT_MILLIS)))
                            .isEqualTo("m1");
                }
            }
        },
        SPI_SESSION_CLOSED {
            @Override
            void receiveAndTerminate(UndeliveredTest test) throws JMSException {
                try (ConsumerFlow flow = test.bind(test.queue.getQueueName());
                        ConsumerSession session = flow.openSession()) {
                    test.receiveFirst(session);
                }
            }
        },
        /** The broker stops while the session and the flow are still open. */
        SPI_SESSION_DROPPED {
            @Override
            void receiveAndTerminate(UndeliveredTest test) throws JMSException {
                test.receiveFirst(test.bind(test.queue.getQueueName()).openSession());
                restart();
            }
        },
        VIRTUAL_MACHINE_HALTED {
            @Override
            void receiveAndTerminate(UndeliveredTest test) throws Exception {
                HoldingProcess.runUntilItHalts(
                        database,
                        new HoldingProcess.ConsumerSpec(test.queue.getQueueName(), Session.CLIENT_ACKNOWLEDGE));
            }

            @Override
            void repeatUpToDeliveryLimit(UndeliveredTest test) throws Exception {
                broker.close();
                super.repeatUpToDeliveryLimit(test);
                broker = start();
            }
        };

        void repeatUpToDeliveryLimit(UndeliveredTest test) throws Exception {
            for (int i = 0; i < LIMIT; i++) {
                receiveAndTerminate(test);
            }
        }

        abstract void receiveAndTerminate(UndeliveredTest test) throws Exception;
    }

    @Test
    @Tag("system")
    void deadLettersOnlyTheReceivedMessageWhenTheJvmHalts() throws Exception {
        deadLettersOnlyTheReceivedMessageAndLeavesTheOthersUncounted(Termination.VIRTUAL_MACHINE_HALTED);
    }

    @ParameterizedTest
    @EnumSource(names = "VIRTUAL_MACHINE_HALTED", mode = EnumSource.Mode.EXCLUDE)
    void deadLettersOnlyTheReceivedMessageAndLeavesTheOthersUncounted(Termination termination) throws Exception {
        broker.administration()
                .changeEndpoint(
                        EndpointKind.QUEUE,
                        queue.getQueueName(),
                        EndpointSettings.clientCreated(EndpointKind.QUEUE)
                                .with(EndpointAttributes.PREFETCH, new Prefetch(MESSAGES))
                                .with(EndpointAttributes.MAX_REDELIVERY, (long) LIMIT),
                        -1);
        putPreserved();

        termination.repeatUpToDeliveryLimit(this);

        assertThat(drainRemaining()).isEqualTo("m2:1 m3:1 m4:1 m5:1");
        assertThat(drainUndeliveredQueue()).containsExactly("m1, dead of redelivery after " + LIMIT);
    }

    private void putPreserved() throws JMSException {
        try (Session session = session(Session.SESSION_TRANSACTED);
                MessageProducer producer = session.createProducer(queue)) {
            for (int i = 1; i <= MESSAGES; i++) {
                TextMessage message = session.createTextMessage("m" + i);
                message.setBooleanProperty("JMS_TIBCO_PRESERVE_UNDELIVERED", true);
                producer.send(message);
            }
            session.commit();
        }
    }

    private void reconnect() throws JMSException {
        connection.close();
        connection = broker.connectionFactory().createConnection();
        connection.start();
    }

    private ConsumerFlow bind(String queueName) {
        return ((BrokerSpi) broker.broker())
                .redelivery()
                .bindFlow(
                        Caller.management(Broker.DEFAULT_VPN),
                        new BindRequest(EndpointKind.QUEUE, queueName, "application"));
    }

    private void receiveFirst(ConsumerSession session) throws JMSException {
        assertThat(text(Objects.requireNonNull(
                        new SynchronousReceiver(session).receive(Duration.ofMillis(TIMEOUT_MILLIS)))))
                .isEqualTo("m1");
        assertThat(statistics().bufferedMsgCount()).as("sent ahead behind it").isEqualTo(MESSAGES - 1);
    }

    private List<String> drainUndeliveredQueue() {
        Awaitility.await()
                .until(() -> broker.administration()
                                .endpointStatistics(EndpointKind.QUEUE, "$sys.undelivered")
                                .spooledMsgCount()
                        > 0);
        List<String> all = new ArrayList<>();
        try (ConsumerFlow flow = bind("$sys.undelivered");
                ConsumerSession session = flow.openSession()) {
            for (Delivery delivery = new SynchronousReceiver(session).receiveNow();
                    delivery != null;
                    delivery = new SynchronousReceiver(session).receiveNow()) {
                DeadLetter letter = delivery.deadLetter().orElseThrow();
                all.add(text(delivery) + ", dead of " + letter.reason().name().toLowerCase(Locale.ROOT) + " after "
                        + letter.deliveryCount());
                broker.broker()
                        .vpn(Broker.DEFAULT_VPN)
                        .commit(WorkUnit.acknowledging(delivery))
                        .orThrow();
            }
        }
        return all;
    }

    private static String text(Delivery delivery) {
        return new String(delivery.message().body(), StandardCharsets.UTF_8);
    }
}
