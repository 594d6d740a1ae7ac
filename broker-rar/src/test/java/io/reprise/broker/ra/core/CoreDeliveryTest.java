package io.reprise.broker.ra.core;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Protocol;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests acknowledgement modes, flow control, browsing, redelivery, replay and reconnection. */
final class CoreDeliveryTest extends CoreFixture {
    private static final int PRE_ACKNOWLEDGE = 100;
    private static final int INDIVIDUAL_ACKNOWLEDGE = 101;

    @Test
    void aPollGetsWhatAnApplicationHasJustSentAsNonPersistent() {
        JMSConsumer consumer = context().createConsumer(orders);
        JMSContext sender = local();
        broker.store("default").slowAppends(Duration.ofMillis(20));

        sender.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(sender.createQueue("orders"), "m");

        assertThat(consumer.receiveBodyNoWait(String.class)).isEqualTo("m");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, PRE_ACKNOWLEDGE, INDIVIDUAL_ACKNOWLEDGE})
    void consumesInOrderInEveryMode(int mode) throws JMSException {
        Connection connection = closedLater(factory("&consumerWindowSize=4096").createConnection());
        Session session = connection.createSession(mode);
        MessageProducer producer = session.createProducer(orders);
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        for (int i = 0; i < 300; i++) {
            producer.send(session.createTextMessage("m" + i));
        }
        if (mode == Session.SESSION_TRANSACTED) {
            session.commit();
        }
        MessageConsumer consumer = session.createConsumer(orders);
        connection.start();

        for (int i = 0; i < 300; i++) {
            Message message = consumer.receiveNoWait();
            assertThat(message.getBody(String.class)).isEqualTo("m" + i);
            message.acknowledge();
        }
        assertThat(consumer.receiveNoWait()).isNull();
        if (mode == Session.SESSION_TRANSACTED) {
            session.commit();
        }
        connection.close();

        assertThat(statistics("orders").spooledMsgCount()).isZero();
        awaitClosed(CloseReason.CLIENT_CLOSED);
        assertThat(registry.traffic(Protocol.CORE).sentMessages().sum()).isEqualTo(300);
    }

    @ParameterizedTest
    @ValueSource(ints = {JMSContext.SESSION_TRANSACTED, JMSContext.CLIENT_ACKNOWLEDGE})
    void rollbackRecoverAndCloseCountOnlyWhatTheApplicationSaw(int mode) throws JMSException {
        put("a", "b", "c");
        JMSContext context = context("", mode);
        JMSConsumer consumer = context.createConsumer(orders);
        Runnable undo = mode == JMSContext.SESSION_TRANSACTED ? context::rollback : context::recover;

        assertThat(attempts(consumer, 1)).isEqualTo("a1");
        undo.run();
        undo.run();
        assertThat(attempts(consumer, 2)).isEqualTo("a2 b1");
        context.close();

        assertThat(attempts(context().createConsumer(orders), 3)).isEqualTo("a3 b2 c1");
    }

    @Test
    void aMessageThatKeepsFailingStaysAvailableToReceiveNoWait() {
        Queue unlimited = createQueue("unlimited", Map.of("maxRedelivery", 0));
        context().createProducer().send(unlimited, "poison");
        JMSContext context = context("", JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(unlimited);

        for (int attempt = 1; attempt <= 20; attempt++) {
            assertThat(consumer.receiveBodyNoWait(String.class))
                    .as("attempt %d", attempt)
                    .isEqualTo("poison");
            context.rollback();
        }
    }

    @Test
    void aFailingListenerDeadLettersItsMessageAndNotThePrefetchedOnes() throws Exception {
        put("poison", "a", "b");
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        context().createConsumer(orders).setMessageListener(message -> {
            try {
                if (message.getBody(String.class).equals("poison")) {
                    throw new IllegalStateException("poison");
                }
                seen.add(message.getBody(String.class) + message.getIntProperty("JMSXDeliveryCount"));
            } catch (JMSException e) {
                throw new AssertionError(e);
            }
        });

        awaitDepth("orders", 0);

        assertThat(seen).containsExactly("a1", "b1");
        assertThat(statistics(DEAD).spooledMsgCount()).isOne();
    }

    @Test
    void aDeadLetterNamesItsOrigin() throws JMSException {
        Queue dead = createQueue("dead", Map.of());
        Queue source = createQueue("source", Map.of("deadMsgQueue", "dead"));
        JMSContext context = context();
        context.createProducer().send(source, "m");

        broker.administration().messages(EndpointKind.QUEUE, "source").deadLetter("");

        assertThat(context.createConsumer(dead, "_AMQ_ORIG_QUEUE = 'jms.queue.source'")
                        .receive(SOON_MILLIS)
                        .getStringProperty("_AMQ_ORIG_ADDRESS"))
                .isEqualTo("jms.queue.source");
    }

    @Test
    void aClientThatKeepsDyingDeadLettersOnlyItsFirstMessage() throws JMSException {
        Queue queue = createQueue("strict", Map.of("maxRedelivery", 2));
        context().createProducer().send(queue, "poison").send(queue, "a").send(queue, "b");

        for (int death = 1; death <= 3; death++) {
            JMSContext dying = context("", JMSContext.CLIENT_ACKNOWLEDGE);
            assertThat(text(dying.createConsumer(queue))).isEqualTo("poison");
            cut(coreSession(dying));
            until(() -> statistics("strict").bindCount() == 0);
        }

        awaitDepth(DEAD, 1);
        JMSConsumer consumer = context().createConsumer(queue);
        assertThat(text(consumer) + text(consumer)).isEqualTo("ab");
    }

    @Test
    void theWindowLimitsPrefetchAndAStoppedConnectionGetsNothing() throws JMSException {
        put("a", "b", "c");
        JMSContext stopped = context();
        stopped.setAutoStart(false);
        assertThat(stopped.createConsumer(orders).receiveNoWait()).isNull();
        JMSConsumer slow =
                context("&consumerWindowSize=0", JMSContext.AUTO_ACKNOWLEDGE).createConsumer(orders);
        JMSConsumer other =
                context("&consumerWindowSize=0", JMSContext.AUTO_ACKNOWLEDGE).createConsumer(orders);

        assertThat(attempts(slow, 1) + attempts(other, 1) + attempts(slow, 1)).isEqualTo("a1b1c1");
        assertThat(other.receiveNoWait()).isNull();
    }

    @Test
    void browsesMoreThanTheWindowWithoutConsuming() throws JMSException {
        List<String> texts = IntStream.range(0, 200).mapToObj(i -> "m" + i).toList();
        put(texts.toArray(String[]::new));
        Session session = closedLater(factory("&consumerWindowSize=1000").createConnection())
                .createSession();

        List<String> browsed = new ArrayList<>();
        for (Enumeration<?> all = session.createBrowser(orders).getEnumeration(); all.hasMoreElements(); ) {
            browsed.add(((TextMessage) all.nextElement()).getText());
        }

        assertThat(browsed).isEqualTo(texts);
        assertThat(session.createBrowser(orders, "colour = 'red'")
                        .getEnumeration()
                        .hasMoreElements())
                .isFalse();
        assertThat(statistics("orders").spooledMsgCount()).isEqualTo(200);
    }

    @Test
    void aMessageThatExpiresInTheClientsBufferIsExpiredByTheBroker() throws JMSException {
        JMSContext context = context();
        JMSConsumer consumer = context.createConsumer(orders);
        Message message = context.createMessage();
        context.createProducer().setTimeToLive(200).send(orders, message);
        until(() -> System.currentTimeMillis() > message.getJMSExpiration());

        assertThat(consumer.receive(50)).isNull();

        awaitDepth("orders", 0);
    }

    @Test
    void replaysForTheClientAndForAnAdministrator() {
        Queue audit = createQueue("audit", Map.of("accessType", "exclusive"));
        JMSContext context = context();
        Queue replayed = context.createQueue("audit;replayFrom=beginning&replayId=1");
        assertThatThrownBy(() -> context.createConsumer(replayed)).hasMessageContaining("replay-disabled");
        assertThatThrownBy(() -> context.createProducer().send(replayed, "x")).hasMessageContaining("without options");
        ReplayLogs.enable(broker.administration());
        context.createProducer().send(audit, "a").send(audit, "b");
        broker.administration().purge(EndpointKind.QUEUE, "audit");

        JMSConsumer consumer = context.createConsumer(replayed);
        assertThat(text(consumer) + text(consumer)).isEqualTo("ab");

        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "audit", ReplayRequest.from(new ReplayStart.Beginning()));
        context.createProducer().send(audit, "c");
        assertThat(text(consumer) + text(consumer) + text(consumer)).isEqualTo("abc");
    }

    @Test
    void aReplayWithASelectorDeliversItsMessagesThenTheKeptBacklog() {
        ReplayLogs.enable(broker.administration());
        JMSContext context = context();
        IntStream.range(0, 4)
                .forEach(n -> context.createProducer().setProperty("n", n).send(orders, n + ";"));
        broker.administration().messages(EndpointKind.QUEUE, "orders").delete("n < 3");

        broker.replay()
                .start(
                        MANAGEMENT,
                        EndpointKind.QUEUE,
                        "orders",
                        new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, "n <> 1", true));
        context.createProducer().setProperty("n", 1).send(orders, "live");

        JMSConsumer consumer = context.createConsumer(orders);
        assertThat(text(consumer) + text(consumer) + text(consumer) + text(consumer))
                .isEqualTo("0;2;3;live");
    }

    @Test
    void aReconnectedClientKeepsItsConsumersAndItsClientId() throws Exception {
        JMSContext context = context(RECONNECT + "&clientID=till", JMSContext.AUTO_ACKNOWLEDGE);
        List<Destination> destinations = List.of(
                orders, context.createTopic("news"), context.createTemporaryQueue(), context.createTemporaryTopic());
        List<JMSConsumer> consumers =
                destinations.stream().map(context::createConsumer).toList();
        JMSConsumer durable = context.createDurableConsumer(context.createTopic("news"), "all");
        JMSConsumer shared = context.createSharedConsumer(context.createTopic("news"), "some");

        reconnect(context);

        destinations.forEach(destination -> context.createProducer().send(destination, "after"));
        consumers.forEach(consumer -> assertThat(text(consumer)).isEqualTo("after"));
        assertThat(text(durable) + text(shared)).isEqualTo("afterafter");
        assertThatThrownBy(() -> factory("&clientID=till").createConnection())
                .isInstanceOf(InvalidClientIDException.class);
    }

    @Test
    void aReconnectionRollsBackTheTransaction() throws Exception {
        put("a");
        JMSContext context = context(RECONNECT, JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(orders);
        assertThat(text(consumer)).isEqualTo("a");
        context.createProducer().send(orders, "lost");

        reconnect(context);

        assertThatThrownBy(context::commit).isInstanceOf(jakarta.jms.TransactionRolledBackRuntimeException.class);
        assertThat(text(consumer)).isEqualTo("a");
        context.commit();
        assertThat(statistics("orders").spooledMsgCount()).isZero();
    }

    @Test
    void aCompletionListenerLearnsEachOutcomeIfTheClientHasAConfirmationWindow() throws Exception {
        Queue closed = createQueue("closed", Map.of("maxMsgSize", 1));
        BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();
        JMSProducer producer = context("&confirmationWindowSize=2000", JMSContext.AUTO_ACKNOWLEDGE)
                .createProducer()
                .setAsync(new CompletionListener() {
                    @Override
                    public void onCompletion(Message message) {
                        outcomes.add("stored");
                    }

                    @Override
                    public void onException(Message message, Exception cause) {
                        outcomes.add(String.valueOf(cause.getMessage()).split(":")[0]);
                    }
                });

        for (int i = 0; i < 100; i++) {
            producer.send(i % 2 == 0 ? orders : closed, "m");
        }

        until(() -> outcomes.size() == 100);
        assertThat(outcomes.stream().collect(Collectors.groupingBy(text -> text, Collectors.counting())))
                .isEqualTo(Map.of("stored", 50L, "message-too-big", 50L));
    }

    @Test
    void aRefusedSendRollsBackItsTransaction() throws JMSException {
        put("a");
        JMSContext context = context("", JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(orders);
        text(consumer);
        context.createProducer().send(orders, "b").send(createQueue("closed", Map.of("maxMsgSize", 1)), "c");

        assertThatThrownBy(context::commit)
                .isInstanceOf(jakarta.jms.TransactionRolledBackRuntimeException.class)
                .hasMessageContaining("message-too-big");

        assertThat(attempts(consumer, 1)).isEqualTo("a2");
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplyToARequesterThatHasLeftDoesNotFailTheTransaction(boolean topic) throws JMSException {
        JMSContext requester = context();
        var replies = topic ? requester.createTemporaryTopic() : requester.createTemporaryQueue();
        requester.createProducer().setJMSReplyTo(replies).send(orders, "request");
        JMSContext responder = context("", JMSContext.SESSION_TRANSACTED);
        var replyTo = responder.createConsumer(orders).receive(WAIT_MILLIS).getJMSReplyTo();

        responder.createProducer().send(replyTo, "in time");
        if (topic) {
            ((TemporaryTopic) replies).delete();
        } else {
            ((TemporaryQueue) replies).delete();
        }
        responder.createProducer().send(replyTo, "late");
        responder.commit();

        awaitDepth("orders", 0);
    }

    @Test
    void deletingAQueueClosesItsConsumer() {
        JMSContext context = context();
        JMSConsumer consumer = context.createConsumer(orders);

        broker.administration().deleteEndpoint(EndpointKind.QUEUE, "orders");

        await().ignoreExceptions()
                .untilAsserted(
                        () -> assertThatThrownBy(consumer::getMessageSelector).hasMessageContaining("closed"));
        assertThatThrownBy(() -> context.createProducer().send(orders, "x"))
                .isInstanceOf(InvalidDestinationRuntimeException.class);
        assertThatThrownBy(() -> context.createConsumer(orders)).isInstanceOf(InvalidDestinationRuntimeException.class);
    }
}
