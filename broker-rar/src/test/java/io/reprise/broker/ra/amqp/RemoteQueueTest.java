package io.reprise.broker.ra.amqp;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.ra.jms.RepriseQueue;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TransactionRolledBackException;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues, transactions and replay through stock Qpid JMS. */
@Tag("no-linked-rerun")
class RemoteQueueTest extends AmqpFixture {
    @Test
    void keepsOrderBeyondEveryCreditWindow() {
        JMSContext context = context("?jms.forceAsyncSend=true", JMSContext.AUTO_ACKNOWLEDGE);
        JMSProducer producer = context.createProducer();
        IntStream.range(0, 1500).forEach(i -> producer.send(orders, i + " ".repeat(500)));

        try (JMSConsumer consumer = context.createConsumer(orders)) {
            IntStream.range(0, 1500)
                    .forEach(i -> assertThat(text(consumer).strip()).isEqualTo("" + i));
        }

        awaitDepth("orders", 0);
    }

    @Test
    void getsAReplacementCharacterForHalfAnEmoji() throws Exception {
        RepriseQueue queue = new RepriseQueue("orders");
        local().createProducer()
                .setProperty("cut", "p\uD83D")
                .setJMSType("t\uD83D")
                .send(queue, Map.of("k\uD83D", "\uDE00v"))
                .send(queue, "a\uD83D");
        JMSConsumer consumer = context().createConsumer(orders);

        var map = consumer.receive(WAIT_MILLIS);

        assertThat(map.getStringProperty("cut") + map.getJMSType() + map.getBody(Map.class))
                .isEqualTo("p\uFFFDt\uFFFD{k\uFFFD=\uFFFDv}");
        assertThat(text(consumer)).isEqualTo("a\uFFFD");
    }

    @Test
    void skipsAMessageThatCanOnlyBeStreamedAndKeepsIt() throws Exception {
        JmsQueue files = createQueue("files", Map.of("maxMsgSize", LargeBody.MAX_BYTES));
        LargeMessages.publish(broker.broker().vpn("default"), "files", LargeMessages.CHUNKED);
        JMSConsumer consumer = context().createConsumer(files);
        assertThat(consumer.receiveBody(byte[].class, WAIT_MILLIS).length).isEqualTo(LargeMessages.CHUNKED);
        awaitDepth("files", 0);

        LargeMessages.publish(broker.broker().vpn("default"), "files", LargeMessages.ONLY_STREAMED);

        context().createProducer().send(files, "next");
        assertThat(text(consumer)).isEqualTo("next");
        consumer.close();
        Attach browse = RawPeer.consumerAttach("files");
        browse.getSource().setDistributionMode(Symbol.valueOf("copy"));
        RawPeer browser = peer().send(browse).send(RawPeer.credit(9));
        assertThat(browser.expect(Detach.class).getError().getDescription()).contains("cannot be browsed");
        assertThat(local().createConsumer(new RepriseQueue("files"))
                        .receive(WAIT_MILLIS)
                        .getIntProperty("JMSXDeliveryCount"))
                .isOne();
    }

    @Test
    void carriesMessagesOfManyFrames() {
        JMSContext context = context();
        String large = "é0123456789".repeat(150_000);

        context.createProducer().send(orders, large).send(orders, large + "!");

        JMSConsumer consumer = context.createConsumer(orders);
        assertThat(large.equals(text(consumer))).isTrue();
        assertThat(text(consumer)).hasSize(large.length() + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1000})
    void receiveNoWaitDrainsTheLink(int prefetch) {
        JMSConsumer consumer = context("?jms.prefetchPolicy.all=" + prefetch, JMSContext.AUTO_ACKNOWLEDGE)
                .createConsumer(orders);
        assertThat(consumer.receiveNoWait()).isNull();

        put("a", "b");

        assertThat(consumer.receiveBodyNoWait(String.class)).isEqualTo("a");
        assertThat(consumer.receiveBodyNoWait(String.class)).isEqualTo("b");
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void closingCountsAnAttemptOnlyForMessagesTheApplicationReceived() throws JMSException {
        put("seen", "prefetched");
        try (JMSContext first = context("", JMSContext.CLIENT_ACKNOWLEDGE)) {
            assertThat(text(first.createConsumer(orders))).isEqualTo("seen");
        }

        JMSConsumer next = context().createConsumer(orders);

        assertThat(next.receive(WAIT_MILLIS).getIntProperty("JMSXDeliveryCount"))
                .isEqualTo(2);
        assertThat(next.receive(WAIT_MILLIS).getIntProperty("JMSXDeliveryCount"))
                .isEqualTo(1);
    }

    @Test
    void selectsAndBrowses() throws JMSException {
        JMSContext context = context("?jms.prefetchPolicy.all=4", JMSContext.AUTO_ACKNOWLEDGE);
        IntStream.range(0, 12)
                .forEach(i -> context.createProducer().setProperty("n", i).send(orders, i + " ".repeat(100_000)));

        Enumeration<?> browsed = context.createBrowser(orders, "n > 1").getEnumeration();

        assertThat(Collections.list(browsed)).hasSize(10);
        assertThat(text(context.createConsumer(orders, "n = 7")).strip()).isEqualTo("7");
        awaitDepth("orders", 11);
    }

    @Test
    void refusesAMissingQueueAndStaysUsable() throws JMSException {
        try (Connection connection = factory("").createConnection()) {
            Session session = connection.createSession();
            JmsQueue missing = new JmsQueue("missing");
            MessageProducer anonymous = session.createProducer(null);

            assertThatThrownBy(() -> session.createProducer(missing)).isInstanceOf(InvalidDestinationException.class);
            assertThatThrownBy(() -> session.createConsumer(missing)).isInstanceOf(InvalidDestinationException.class);
            assertThatThrownBy(() -> anonymous.send(missing, session.createMessage()))
                    .hasMessageContaining("no-such-queue");
            anonymous.send(orders, session.createMessage());
        }
        awaitDepth("orders", 1);
    }

    @Test
    void rejectsASendToAFullQueue() {
        JmsQueue small = createQueue("small", Map.of("maxMsgSpoolUsage", 1));
        JMSProducer producer = context().createProducer().send(small, new byte[700_000]);

        assertThatThrownBy(() -> producer.send(small, new byte[700_000]))
                .isInstanceOf(ResourceAllocationRuntimeException.class)
                .hasMessageContaining("queue-quota-exceeded");
    }

    @Test
    void reportsARefusedNonPersistentSendOnlyToTheExceptionListener() {
        JmsQueue small = createQueue("small", Map.of("maxMsgSpoolUsage", 1));
        JMSContext context = context();
        CompletableFuture<JMSException> reported = new CompletableFuture<>();
        context.setExceptionListener(reported::complete);
        JMSProducer producer = context.createProducer().send(small, new byte[700_000]);

        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(small, new byte[700_000]);

        assertThat(reported)
                .succeedsWithin(Duration.ofMillis(WAIT_MILLIS))
                .satisfies(refusal -> assertThat(refusal).hasMessageContaining("queue-quota-exceeded"));
    }

    @Test
    void rejectsANonPersistentSendToAFullQueueIfTheClientWaits() {
        JmsQueue small = createQueue("small", Map.of("maxMsgSpoolUsage", 1));
        JMSProducer producer = context("?jms.forceSyncSend=true", JMSContext.AUTO_ACKNOWLEDGE)
                .createProducer()
                .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                .send(small, new byte[700_000]);

        assertThatThrownBy(() -> producer.send(small, new byte[700_000]))
                .isInstanceOf(ResourceAllocationRuntimeException.class)
                .hasMessageContaining("queue-quota-exceeded");
    }

    @Test
    void rollsBackAndCommitsSendsAndReceivesTogether() throws JMSException {
        JmsQueue invoices = createQueue("invoices", Map.of());
        put("a", "b", "c");
        JMSContext context = context("", JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(orders);

        for (int attempt = 1; attempt <= 5; attempt++) {
            context.rollback();
            Message order = consumer.receive(WAIT_MILLIS);
            assertThat(order.getBody(String.class) + order.getIntProperty("JMSXDeliveryCount"))
                    .isEqualTo("a" + attempt);
            context.createProducer().send(invoices, "attempt " + attempt);
        }
        context.commit();

        assertThat(text(context().createConsumer(invoices))).isEqualTo("attempt 5");
        assertThat(consumer.receive(WAIT_MILLIS).getJMSRedelivered()).isFalse();
        awaitDepth("orders", 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "orders?replayFrom=beginning"})
    void aRefusedSendRollsTheTransactionBack(String badQueue) {
        put("a");
        JMSContext context = context("", JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(orders);
        context.createProducer().send(orders, text(consumer) + " again").send(new JmsQueue(badQueue), "b");

        assertThatThrownBy(context::commit).hasCauseInstanceOf(TransactionRolledBackException.class);

        assertThat(text(consumer)).isEqualTo("a");
        context.commit();
        awaitDepth("orders", 0);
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
    void presettledLinksNeedNoOutcomes() {
        JMSContext context = context("?jms.presettlePolicy.presettleAll=true", JMSContext.CLIENT_ACKNOWLEDGE);
        context.createProducer().send(orders, "a");

        assertThat(text(context.createConsumer(orders))).isEqualTo("a");
        awaitDepth("orders", 0);
    }

    @Test
    void delaysExpiresAndDeduplicates() {
        JMSContext context = context();
        context.createProducer().setDeliveryDelay(3_600_000).send(orders, "later");
        context.createProducer().setTimeToLive(1).send(orders, "expired");
        context.createProducer()
                .setProperty("JMS_Reprise_PublisherId", "p")
                .setProperty("JMS_Reprise_PublisherSequence", 1L)
                .send(orders, "once")
                .send(orders, "twice");
        awaitDepth(DEAD, 1);

        JMSConsumer consumer = context.createConsumer(orders);

        assertThat(text(consumer)).isEqualTo("once");
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void replaysForTheClientAndForAnAdministrator() {
        JMSContext context = context();
        JmsQueue replayed = new JmsQueue("orders?replayFrom=beginning&replayId=audit");
        assertThatThrownBy(() -> context.createConsumer(replayed)).hasMessageContaining("replay-disabled");
        ReplayLogs.enable(broker.administration());
        context.createProducer().send(orders, "a").send(orders, "b");
        broker.administration().purge(EndpointKind.QUEUE, "orders");

        JMSConsumer consumer = context.createConsumer(replayed);
        assertThat(text(consumer) + text(consumer)).isEqualTo("ab");
        broker.replay()
                .start(MANAGEMENT, EndpointKind.QUEUE, "orders", ReplayRequest.from(new ReplayStart.Beginning()));
        put("c");

        assertThat(text(consumer) + text(consumer) + text(consumer)).isEqualTo("abc");
    }

    @Test
    void aReplayContinuesPastMoreUnselectedMessagesThanTheUnackedLimit() {
        ReplayLogs.enable(broker.administration());
        EndpointSettings settings = broker.administration()
                .endpoint(EndpointKind.QUEUE, "orders")
                .orElseThrow()
                .settings();
        broker.administration()
                .changeEndpoint(
                        EndpointKind.QUEUE,
                        "orders",
                        settings.with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 4L),
                        -1);
        JMSContext context = context();
        IntStream.range(0, 20)
                .forEach(n -> context.createProducer().setProperty("n", n).send(orders, n + ";"));
        broker.administration().purge(EndpointKind.QUEUE, "orders");
        JMSConsumer consumer = context.createConsumer(orders, "n = 1 OR n >= 19");

        broker.replay()
                .start(MANAGEMENT, EndpointKind.QUEUE, "orders", ReplayRequest.from(new ReplayStart.Beginning()));
        context.createProducer().setProperty("n", 20).send(orders, "live");

        assertThat(text(consumer) + text(consumer) + text(consumer)).isEqualTo("1;19;live");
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
    void aTemporaryQueueBelongsToItsConnection() throws Exception {
        JMSContext requester = context();
        TemporaryQueue replies = requester.createTemporaryQueue();
        requester.createProducer().setJMSReplyTo(replies).send(orders, "request");
        JMSContext responder = local();
        responder
                .createProducer()
                .send(
                        responder
                                .createConsumer(responder.createQueue("orders"))
                                .receive(WAIT_MILLIS)
                                .getJMSReplyTo(),
                        "reply");

        assertThat(text(requester.createConsumer(replies))).isEqualTo("reply");
        assertThatThrownBy(() -> context().createConsumer(new JmsQueue(replies.getQueueName())))
                .hasMessageContaining("another connection");
        requester.close();
        assertThat(broker.administration().endpoint(EndpointKind.QUEUE, replies.getQueueName()))
                .isEmpty();
    }

    @Test
    void consumersThatCannotReadDoNotFloodTheLog() {
        put("a");
        broker.reopen("default");
        JMSContext context = context();
        broker.store("default").beginOutage();

        try (LogLines log = new LogLines(ConsumerLink.class)) {
            List<JMSConsumer> consumers = IntStream.range(0, 5)
                    .mapToObj(i -> context.createConsumer(orders))
                    .toList();

            log.assertNoFlood(consumers.size());
        } finally {
            broker.store("default").endOutage();
        }
    }
}
