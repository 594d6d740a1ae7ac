package io.reprise.broker.ra.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnection;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transactions.Declare;
import org.apache.qpid.protonj2.types.transactions.Declared;
import org.apache.qpid.protonj2.types.transactions.Discharge;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests message order on exclusive and partitioned queues, for in-server and AMQP clients. */
class ClientOrderTest extends AmqpFixture {
    @BeforeEach
    void makeExclusive() {
        var settings = broker.administration()
                .endpoint(EndpointKind.QUEUE, "orders")
                .orElseThrow()
                .settings();
        broker.administration()
                .changeEndpoint(EndpointKind.QUEUE, "orders", settings.with(Map.of("accessType", "exclusive")), -1);
        put("0", "1", "2");
    }

    @Test
    void anotherSessionOfTheConnectionWaitsForTheClosedConsumersTransaction() {
        try (JMSContext first = local().createContext(JMSContext.SESSION_TRANSACTED);
                JMSContext second = first.createContext(JMSContext.AUTO_ACKNOWLEDGE)) {
            assertThat(receiveOne(first)).isEqualTo("0");

            JMSConsumer successor = second.createConsumer(orders);

            assertThat(successor.receiveNoWait()).isNull();
            first.rollback();
            assertThat(List.of(text(successor), text(successor))).containsExactly("0", "1");
        }
    }

    @Test
    void aSessionMayUseANewConsumerForEachMessageOfItsTransaction() {
        try (JMSContext context = local().createContext(JMSContext.SESSION_TRANSACTED)) {
            assertThat(List.of(receiveOne(context), receiveOne(context))).containsExactly("0", "1");

            context.commit();
        }

        awaitDepth("orders", 1);
    }

    @Test
    void sessionsOfAnEnlistedConnectionMayReceiveOneAfterAnother() throws JMSException {
        var factory = new RepriseConnectionFactory(
                broker::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool());
        try (RepriseConnection connection = (RepriseConnection) factory.createConnection()) {
            connection.start();
            WorkUnit transaction = new WorkUnit();
            connection.branch().join(transaction);

            for (String expected : List.of("0", "1")) {
                try (Session session = connection.createSession()) {
                    assertThat(session.createConsumer(orders)
                                    .receive(WAIT_MILLIS)
                                    .getBody(String.class))
                            .isEqualTo(expected);
                }
            }

            connection.branch().leave();
            connection.branch().failDeliveries(transaction);
        }
    }

    @Test
    void messagesAcceptedInAnOpenTransactionBlockOtherConnectionsAfterADetach() throws IOException {
        RawPeer peer = peer();
        peer.send(RawPeer.producerAttach("").setTarget(new Coordinator())).expect(Flow.class);
        Binary id = ((Declared) peer.publish(RawPeer.encode(new AmqpValue<>(new Declare())))).getTxnId();
        acceptOneAndDetach(peer, id, 0);
        acceptOneAndDetach(peer, id, 1);

        JMSConsumer successor = local().createConsumer(orders);

        assertThat(successor.receiveNoWait()).isNull();
        peer.publish(RawPeer.encode(new AmqpValue<>(new Discharge().setTxnId(id).setFail(true))));
        assertThat(List.of(text(successor), text(successor), text(successor))).containsExactly("0", "1", "2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1000})
    void messageRolledBackByARemoteClientBlocksItsPartitionKey(int prefetch) {
        Queue keyed = createQueue(
                "keyed",
                Map.of(
                        "accessType",
                        "non-exclusive",
                        "partitionCount",
                        4,
                        "redeliveryDelayEnabled",
                        true,
                        "redeliveryDelayInitialInterval",
                        100));
        List<String> sent = List.of("0", "1", "2", "3", "4");
        JMSContext sender = local();
        sent.forEach(
                text -> sender.createProducer().setProperty("JMSXGroupID", "k").send(keyed, text));
        JMSContext context = context("?jms.prefetchPolicy.all=" + prefetch, JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(keyed);
        assertThat(text(consumer)).isEqualTo("0");

        context.rollback();

        List<String> committed = new ArrayList<>();
        while (committed.size() < sent.size()) {
            committed.add(text(consumer));
            context.commit();
        }
        assertThat(committed).isEqualTo(sent);
    }

    private String receiveOne(JMSContext context) {
        try (JMSConsumer consumer = context.createConsumer(orders)) {
            return text(consumer);
        }
    }

    private static void acceptOneAndDetach(RawPeer peer, Binary transaction, int deliveryId) throws IOException {
        peer.send(RawPeer.consumerAttach("orders").setName("link" + deliveryId).setHandle(1))
                .send(RawPeer.credit(1).setHandle(1))
                .expect(Transfer.class);
        peer.send(new Disposition()
                        .setRole(Role.RECEIVER)
                        .setFirst(deliveryId)
                        .setSettled(true)
                        .setState(new TransactionalState().setTxnId(transaction).setOutcome(Accepted.getInstance())))
                .send(new Detach().setHandle(1).setClosed(true))
                .expect(Detach.class);
    }
}
