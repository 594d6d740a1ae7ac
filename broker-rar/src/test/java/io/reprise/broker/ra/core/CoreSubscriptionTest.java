package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.spi.wire.ConnectionView;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.ra.jms.RepriseTopic;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.jms.client.ActiveMQTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests topics, durable and shared subscriptions, and temporary destinations. */
final class CoreSubscriptionTest extends CoreFixture {
    private final Topic news = new ActiveMQTopic("news/today");

    private JMSContext client(String id) {
        return context("&clientID=" + id, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "\"\"|false",
                "\"\"|true",
                "\" JMSPriority > 1 OR a = 'b' \"|true",
                "JMSDeliveryMode = 'PERSISTENT'|false",
                "kind = 'DURABLE' AND AMQPriority = 4|false"
            })
    void aDurableSubscriptionKeepsItsMessagesUntilItChanges(String selector, boolean noLocal) {
        try (JMSContext first = client("a.b")) {
            first.createDurableConsumer(news, "all.news", selector, noLocal).close();
            if (noLocal) {
                first.createProducer().send(news, "own");
            }
        }
        local().createProducer()
                .setProperty("kind", "DURABLE")
                .send(new RepriseTopic("news/today"), "kept")
                .send(new RepriseTopic("news/today"), "dropped");

        JMSContext second = context("&clientID=a.b&consumerWindowSize=0", JMSContext.AUTO_ACKNOWLEDGE);
        try (JMSConsumer consumer = second.createDurableConsumer(news, "all.news", selector, noLocal)) {
            assertThat(text(consumer)).isEqualTo("kept");
            assertThatThrownBy(() -> second.unsubscribe("all.news")).hasMessageContaining("active subscribers");
            assertThatThrownBy(() -> second.createSharedDurableConsumer(news, "all.news"))
                    .isInstanceOf(JMSRuntimeException.class);
        }
        try (JMSConsumer changed = second.createDurableConsumer(news, "all.news", "1 = 1", false)) {
            assertThat(changed.receiveNoWait()).isNull();
        }
        assertThat(broker.administration().endpoint(EndpointKind.TOPIC_ENDPOINT, "a\\.b.all\\.news"))
                .isPresent();
        second.unsubscribe("all.news");
        assertThatThrownBy(() -> second.unsubscribe("all.news")).isInstanceOf(InvalidDestinationRuntimeException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theConsumersOfASharedSubscriptionShareItsMessages(boolean durable) {
        // The subscription has the name of a queue, as WildFly's prefixes allow.
        BiFunction<Topic, JMSContext, JMSConsumer> subscribe = (topic, context) -> durable
                ? context.createSharedDurableConsumer(topic, "orders")
                : context.createSharedConsumer(topic, "orders");
        JMSConsumer first = subscribe.apply(news, context("&consumerWindowSize=0", JMSContext.AUTO_ACKNOWLEDGE));
        JMSConsumer second = subscribe.apply(news, context("&consumerWindowSize=0", JMSContext.AUTO_ACKNOWLEDGE));

        context().createProducer().send(news, "a").send(news, "b");

        assertThat(text(first) + text(second)).isEqualTo("ab");
        assertThatThrownBy(() -> subscribe.apply(new ActiveMQTopic("other"), context()))
                .hasMessageContaining("not-allowed");
    }

    @Test
    void refusedOptionsLeaveNoSubscription() {
        ReplayLogs.enable(broker.administration());
        JMSContext context = context();
        context.setClientID("late");

        assertThatThrownBy(() ->
                        context.createDurableConsumer(context.createTopic("news;replayFrom=-PT24H&replayId=x"), "s"))
                .hasMessageContaining("was created, to now");
        assertThatThrownBy(() -> context.createSharedDurableConsumer(
                        context.createTopic("news;replayFrom=beginning&replayId=x"), "s"))
                .hasMessageContaining("a shared subscription");
        assertThatThrownBy(() -> context.createDurableConsumer(context.createTopic("news;history=1"), "s"))
                .hasMessageContaining("for this consumer alone");

        assertThat(broker.administration().endpoint(EndpointKind.TOPIC_ENDPOINT, "late.s"))
                .isEmpty();
        context.createDurableConsumer(context.createTopic("news;replayFrom=beginning&replayId=x"), "s");
        assertThat(broker.administration().endpoint(EndpointKind.TOPIC_ENDPOINT, "late.s"))
                .isPresent();
    }

    @Test
    void anotherUserCannotTakeOverASubscription() {
        context().createSharedDurableConsumer(news, "all").close();
        context().createProducer().send(news, "kept");
        JMSContext bob = contextOf("bob");

        assertThatThrownBy(() -> bob.createSharedDurableConsumer(news, "all", "a = 1"))
                .hasMessageContaining("access-denied");
        assertThatThrownBy(() -> bob.unsubscribe("all")).hasMessageContaining("access-denied");

        assertThat(text(context().createSharedDurableConsumer(news, "all"))).isEqualTo("kept");
    }

    /** A client deletes a subscription that is described with another topic, and may have gained that right since it asked. */
    @Test
    void aSubscriptionIsNeverDescribedWithAnotherTopic() {
        context().createSharedDurableConsumer(news, "all").close();

        assertThatThrownBy(() -> coreSession(contextOf("bob")).queueQuery(SimpleString.of("all")))
                .hasMessageContaining("access-denied");
    }

    @Test
    void aSubscriberFiltersAndItsEndpointEndsWithIt() {
        JMSContext context = context();
        JMSConsumer consumer = context.createConsumer(new ActiveMQTopic("news/*"), "size > 1", true);
        context.createProducer().setProperty("size", 2).send(news, "own");
        context()
                .createProducer()
                .setProperty("size", 1)
                .send(news, "small")
                .setProperty("size", 2)
                .send(news, "large");

        assertThat(text(consumer)).isEqualTo("large");
        assertThatThrownBy(() -> context.createConsumer(news, "size >"))
                .isInstanceOf(jakarta.jms.InvalidSelectorRuntimeException.class);
        consumer.close();
        assertThat(broker.administration().endpoints(EndpointKind.TOPIC_ENDPOINT, "", 10))
                .isEmpty();
    }

    @Test
    void aLiveSubscriberGetsTheRetainedMessage() {
        JMSContext context = context();
        context.createProducer().setProperty("JMS_Reprise_Retained", true).send(news, "latest");

        assertThat(text(context.createConsumer(new ActiveMQTopic("news/today;snapshot=true"))))
                .isEqualTo("latest");
    }

    /** Artemis's resource adapter sends a selector as it is written, and deletes a subscription whose reported filter differs. */
    @Test
    void theSessionsOfABeanShareASubscriptionAndDoNotLoseIt() throws Exception {
        QueueConfiguration subscription =
                QueueConfiguration.of("bean.all").setAddress("news/today").setFilterString("JMSPriority = 4");
        List<ClientSession> sessions = List.of(coreSession(context()), coreSession(context()));
        sessions.get(0).addMetaData("resource-adapter", "inbound");
        sessions.get(0).createQueue(subscription);
        context().createProducer().send(news, "kept");

        sessions.get(0).deleteQueue("bean.all");
        sessions.get(0).createQueue(subscription);
        sessions.get(0).createConsumer("bean.all");
        var consumer = sessions.get(1).createConsumer("bean.all");
        sessions.get(1).start();

        assertThat(consumer.receive(WAIT_MILLIS)).isNotNull();
    }

    /** Artemis's resource adapter sends its address only if the reported one differs. */
    @Test
    void aBeanThatResumesASubscriptionMakesItsAddressKnown() throws Exception {
        ClientSession session = sessionBesideSubscription();
        session.addMetaData("resource-adapter", "inbound");

        if (!session.queueQuery(SimpleString.of("bean.all"))
                .getAddress()
                .toString()
                .equals("news/today")) {
            session.deleteQueue("bean.all");
            session.createQueue(QueueConfiguration.of("bean.all").setAddress("news/today"));
        }
        var consumer = session.createConsumer("bean.all");
        session.start();

        assertThat(consumer.receive(WAIT_MILLIS)).isNotNull();
        assertThat(subscription().subscriber()).isEqualTo(new SubscriberText("news/today", "", false));
    }

    @Test
    void aConsumerThatNamesNoAddressLeavesItUnknown() throws Exception {
        ClientSession session = sessionBesideSubscription();

        session.queueQuery(SimpleString.of("bean.all"));
        session.createConsumer("bean.all");

        assertThat(subscription().subscriber()).isNull();
    }

    /** The subscription has one message, and has had no subscriber. */
    private ClientSession sessionBesideSubscription() {
        broker.broker().routing().transfers("default").adoptSubscription("bean.all", TopicFilter.of("news/today"), "");
        context().createProducer().send(news, "kept");
        return coreSession(context());
    }

    private EndpointBacklog subscription() {
        return broker.broker().routing().transfers("default").backlogs().stream()
                .filter(backlog -> !backlog.key().isQueue())
                .findAny()
                .orElseThrow();
    }

    @Test
    void temporaryDestinationsEndWithTheirConnectionOrOnRequest() throws JMSException {
        JMSContext context = context();
        TemporaryQueue queue = context.createTemporaryQueue();
        TemporaryTopic topic = context.createTemporaryTopic();
        List<JMSConsumer> consumers = List.of(context.createConsumer(queue), context.createConsumer(topic));
        context().createProducer().send(queue, "q").send(topic, "t");
        assertThat(text(consumers.get(0)) + text(consumers.get(1))).isEqualTo("qt");
        assertThatThrownBy(queue::delete).hasMessageContaining("subscribers");
        assertThatThrownBy(topic::delete).hasMessageContaining("subscribers");

        consumers.forEach(JMSConsumer::close);
        queue.delete();
        topic.delete();

        assertThatThrownBy(() -> context.createProducer().send(queue, "x"))
                .isInstanceOf(InvalidDestinationRuntimeException.class);
        assertThatThrownBy(() -> context.createProducer().send(topic, "x"))
                .isInstanceOf(InvalidDestinationRuntimeException.class);
        context.createTemporaryQueue();
        cut(coreSession(context));
        until(() -> broker.administration().endpoints(EndpointKind.QUEUE, "", 10).stream()
                .noneMatch(view -> EndpointName.isTemporary(view.name())));
    }

    @Test
    void aClientIdIsExclusiveAcrossProtocolsAndNamesTheConnection() {
        JMSContext first = context();
        first.setClientID("till");

        assertThat(registry.connections())
                .extracting(ConnectionView::clientName)
                .containsExactly("till");
        assertThatThrownBy(() -> local().setClientID("till"))
                .isInstanceOf(jakarta.jms.InvalidClientIDRuntimeException.class);
        assertThatThrownBy(() -> context().setClientID("till"))
                .isInstanceOf(jakarta.jms.InvalidClientIDRuntimeException.class);
        first.close();
        context().setClientID("till");
    }
}
