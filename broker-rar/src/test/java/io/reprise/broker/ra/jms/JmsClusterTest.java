package io.reprise.broker.ra.jms;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.testing.Waits.SOON;
import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients in the server and stock Qpid JMS clients, on two nodes. */
@Tag("no-linked-rerun")
class JmsClusterTest {
    private static final RepriseQueue ORDERS = new RepriseQueue("orders");

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    private ConnectionFactory inServer(int node) {
        return new RepriseConnectionFactory(
                nodes.node(node)::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool());
    }

    private ConnectionFactory amqp(int node) {
        return new JmsConnectionFactory("default", "secret", "amqp://127.0.0.1:" + nodes.port(node, Protocol.AMQP));
    }

    private JMSContext connect(ConnectionFactory factory) {
        return nodes.closedLater(factory.createContext());
    }

    private JMSContext connect(ConnectionFactory factory, String clientId) {
        JMSContext context = connect(factory);
        context.setClientID(clientId);
        return context;
    }

    private static String text(JMSConsumer consumer) {
        return consumer.receiveBody(String.class, SOON_MILLIS);
    }

    @Test
    void aDurableSubscriberMovesToAnotherNodeOnceItsClientIdIsFree() {
        JMSContext first = connect(amqp(1), "id");
        Topic topic = first.createTopic("news");
        first.createDurableConsumer(topic, "all");
        connect(inServer(0)).createProducer().send(new RepriseTopic("news"), "kept");

        assertThatThrownBy(() -> connect(inServer(0), "id")).isInstanceOf(InvalidClientIDRuntimeException.class);
        assertThatThrownBy(() -> connect(amqp(0), "id")).isInstanceOf(InvalidClientIDRuntimeException.class);
        first.close();

        assertThat(text(connect(amqp(0), "id").createDurableConsumer(topic, "all")))
                .isEqualTo("kept");
        assertThatThrownBy(() -> connect(inServer(1), "id")).isInstanceOf(InvalidClientIDRuntimeException.class);
    }

    @Test
    void aSharedSubscriptionSpansTheNodes() {
        Topic topic = new RepriseTopic("news");
        JMSConsumer atOwner = connect(inServer(0)).createSharedConsumer(topic, "group");
        JMSConsumer linked = connect(inServer(1)).createSharedConsumer(topic, "group");

        connect(inServer(1)).createProducer().send(topic, "a").send(topic, "b");

        assertThat(List.of(text(linked), text(atOwner))).containsExactly("a", "b");
        assertThat(linked.receiveNoWait()).isNull();
    }

    @Test
    void anAmqpRollbackKeepsTheOrderOfMoreMessagesThanOneFetchBetweenNodes() {
        List<String> texts =
                IntStream.range(0, 12).mapToObj(i -> i + "x".repeat(60_000)).toList();
        texts.forEach(text -> nodes.put(0, text));
        JMSContext context = nodes.closedLater(amqp(1).createContext(JMSContext.SESSION_TRANSACTED));
        JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
        text(consumer);

        context.rollback();

        assertThat(Stream.generate(() -> texts.indexOf(text(consumer))).limit(texts.size()))
                .isSorted()
                .doesNotHaveDuplicates()
                .doesNotContain(-1);
        context.commit();
        nodes.awaitEmptyQueue();
    }

    @Test
    void consumersFollowTheVpnToItsNextOwner() throws Exception {
        Topic topic = new RepriseTopic("news");
        BlockingQueue<Message> heard = new LinkedBlockingQueue<>();
        connect(inServer(1), "id").createDurableConsumer(topic, "all").setMessageListener(heard::add);
        JMSContext transacted = nodes.closedLater(inServer(1).createContext(JMSContext.SESSION_TRANSACTED));
        JMSConsumer consumer = transacted.createConsumer(ORDERS);
        nodes.put(0, "input");
        transacted.createProducer().send(topic, "lost " + text(consumer));

        nodes.node(0).kill();

        assertThatThrownBy(transacted::commit).isInstanceOf(TransactionRolledBackRuntimeException.class);
        transacted.createProducer().send(topic, "processed " + text(consumer));
        transacted.commit();
        assertThat(heard.poll(SOON_MILLIS, TimeUnit.MILLISECONDS).getBody(String.class))
                .isEqualTo("processed input");
    }

    @ParameterizedTest
    @CsvSource({"sport, ''", "news, JMSPriority > 0"})
    void aStaleConsumerThatRebindsDoesNotRecreateAChangedSubscription(String newTopic, String newSelector) {
        JMSConsumer stale = connect(inServer(1), "id").createDurableConsumer(new RepriseTopic("news"), "all");
        nodes.node(1).cut();
        JMSContext successor = soon().ignoreException(InvalidClientIDRuntimeException.class)
                .until(() -> connect(inServer(0), "id"), context -> true);
        Topic topic = new RepriseTopic(newTopic);
        soon().ignoreException(JMSRuntimeException.class)
                .untilAsserted(() -> successor
                        .createDurableConsumer(topic, "all", newSelector, false)
                        .close());
        successor.createProducer().send(topic, "kept");

        nodes.heal(1);

        soon().untilAsserted(() -> assertThatThrownBy(stale::receiveNoWait)
                .isInstanceOf(JMSRuntimeException.class)
                .hasStackTraceContaining("was changed or deleted"));
        assertThat(text(successor.createDurableConsumer(topic, "all", newSelector, false)))
                .isEqualTo("kept");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConsumerWhoseClientIdWasTakenDoesNotBindAgain(boolean durable) {
        Topic topic = new RepriseTopic("news");
        Function<JMSContext, JMSConsumer> subscribe = context -> durable
                ? context.createSharedDurableConsumer(topic, "all")
                : context.createSharedConsumer(topic, "all");
        JMSConsumer stale = subscribe.apply(connect(inServer(1), "id"));
        nodes.node(1).cut();
        JMSContext successor = soon().ignoreException(InvalidClientIDRuntimeException.class)
                .until(() -> connect(inServer(0), "id"), context -> true);
        JMSConsumer current = subscribe.apply(successor);
        successor.createProducer().send(topic, "kept");

        nodes.heal(1);

        soon().untilAsserted(() -> assertThatThrownBy(stale::receiveNoWait).hasStackTraceContaining("'id' is in use"));
        assertThat(text(current)).isEqualTo("kept");
    }

    @Test
    void aConnectionThatLostItsClientIdCannotChangeOrDeleteItsSubscriptions() {
        JMSContext stale = connect(inServer(1), "id");
        nodes.node(1).cut();
        JMSContext successor = soon().ignoreException(InvalidClientIDRuntimeException.class)
                .until(() -> connect(inServer(0), "id"), context -> true);
        Topic topic = new RepriseTopic("news");
        successor.createDurableConsumer(topic, "all").close();
        successor.createProducer().send(topic, "kept");

        nodes.heal(1);

        assertThatThrownBy(() -> stale.unsubscribe("all")).hasMessageContaining("'id' is in use");
        assertThatThrownBy(() -> stale.createDurableConsumer(new RepriseTopic("sport"), "all"))
                .hasMessageContaining("'id' is in use");
        assertThatThrownBy(() -> stale.createDurableConsumer(topic, "all", "JMSPriority > 0", false))
                .hasMessageContaining("'id' is in use");
        assertThat(text(successor.createDurableConsumer(topic, "all"))).isEqualTo("kept");
    }

    @Test
    void aConnectionChangesAndDeletesItsSubscriptionsAtTheNextOwner() {
        JMSContext context = connect(inServer(1), "id");
        Topic topic = new RepriseTopic("news");
        context.createDurableConsumer(topic, "all").close();
        context.createProducer().send(topic, "discarded");

        nodes.node(0).kill();
        JMSConsumer changed = context.createDurableConsumer(topic, "all", "JMSPriority > 0", false);
        context.createProducer().send(topic, "new");

        assertThat(text(changed)).isEqualTo("new");
        changed.close();
        context.unsubscribe("all");
        assertThatThrownBy(() -> context.unsubscribe("all")).hasMessageContaining("does not exist");
    }

    @Test
    void aConnectionLearnsThatItsClientIdWasTakenWhileItsNodeWasCutOff() {
        CompletableFuture<String> reported = new CompletableFuture<>();
        connect(inServer(1), "id").setExceptionListener(e -> reported.complete(e.getMessage()));
        nodes.node(1).cut();
        soon().ignoreException(InvalidClientIDRuntimeException.class).untilAsserted(() -> connect(inServer(0), "id"));

        nodes.heal(1);

        assertThat(reported).succeedsWithin(SOON).asString().contains("'id' is in use");
    }
}
