package io.reprise.broker.ra.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointKind;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.TemporaryTopic;
import java.util.List;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscriptions through stock Qpid JMS. */
@Tag("no-linked-rerun")
class RemoteTopicTest extends AmqpFixture {
    private final JmsTopic prices = new JmsTopic("prices/eu");

    private JMSContext shop() {
        return context("?jms.clientID=shop", JMSContext.AUTO_ACKNOWLEDGE);
    }

    private int subscriptions() {
        return broker.administration().endpointCount(EndpointKind.TOPIC_ENDPOINT);
    }

    @Test
    void refusedOptionsLeaveNoSubscription() {
        ReplayLogs.enable(broker.administration());
        JMSContext context = context();
        context.setClientID("late");

        assertThatThrownBy(() ->
                        context.createDurableConsumer(context.createTopic("news?replayFrom=-PT24H&replayId=x"), "s"))
                .hasMessageContaining("was created, to now");
        assertThatThrownBy(() -> context.createSharedDurableConsumer(
                        context.createTopic("news?replayFrom=beginning&replayId=x"), "s"))
                .hasMessageContaining("a shared subscription");
        assertThatThrownBy(() -> context.createDurableConsumer(context.createTopic("news?history=1"), "s"))
                .hasMessageContaining("for this consumer alone");

        assertThat(broker.administration().endpoint(EndpointKind.TOPIC_ENDPOINT, "late.s"))
                .isEmpty();
        context.createDurableConsumer(context.createTopic("news?replayFrom=beginning&replayId=x"), "s");
        assertThat(broker.administration().endpoint(EndpointKind.TOPIC_ENDPOINT, "late.s"))
                .isPresent();
    }

    @Test
    void aWildcardSubscriptionEndsWithItsConsumer() throws JMSException {
        JMSContext context = context();
        try (JMSConsumer consumer = context.createConsumer(new JmsTopic("prices/>"))) {
            context.createProducer().send(prices, "1");
            assertThat(consumer.receive(WAIT_MILLIS).getJMSDestination()).isEqualTo(prices);
        }
        assertThat(subscriptions()).isZero();
    }

    @Test
    void aDurableSubscriptionCollectsUntilItIsUnsubscribed() {
        try (JMSContext first = shop()) {
            first.createDurableConsumer(prices, "audit", "JMSPriority = 4", true);
            first.createProducer().send(prices, "local");
        }
        context().createProducer().send(prices, "while offline");
        assertThat(broker.administration().endpoint(EndpointKind.TOPIC_ENDPOINT, "shop.audit"))
                .isPresent();

        JMSContext second = shop();
        try (JMSConsumer consumer = second.createDurableConsumer(prices, "audit", "JMSPriority = 4", true)) {
            assertThat(text(consumer)).isEqualTo("while offline");
        }
        second.unsubscribe("audit");

        assertThat(subscriptions()).isZero();
        assertThatThrownBy(() -> second.unsubscribe("audit")).isInstanceOf(InvalidDestinationRuntimeException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void consumersOfASharedSubscriptionCompete(boolean durable) {
        List<JMSConsumer> consumers = Stream.generate(
                        () -> context("?jms.prefetchPolicy.all=0", JMSContext.AUTO_ACKNOWLEDGE))
                .limit(2)
                .map(context -> durable
                        ? context.createSharedDurableConsumer(prices, "work")
                        : context.createSharedConsumer(prices, "work"))
                .toList();

        context().createProducer().send(prices, "a").send(prices, "b");

        assertThat(consumers.stream().map(AmqpFixture::text)).containsExactlyInAnyOrder("a", "b");
        consumers.forEach(JMSConsumer::close);
        assertThat(subscriptions()).isEqualTo(durable ? 1 : 0);
    }

    @Test
    void aSubscriptionInUseCannotBeUnsubscribed() {
        JMSConsumer consumer = context().createSharedDurableConsumer(prices, "work");
        JMSContext other = context();

        assertThatThrownBy(() -> other.unsubscribe("work")).hasMessageContaining("not-allowed");

        consumer.close();
        other.unsubscribe("work");
        assertThat(subscriptions()).isZero();
    }

    @Test
    void aClientIdIsUniqueAcrossLocalAndRemoteConnections() {
        local().setClientID("shop");

        assertThatThrownBy(() -> shop().start()).isInstanceOf(InvalidClientIDRuntimeException.class);
    }

    @Test
    void aTemporaryTopicCarriesReplies() {
        JMSContext context = context();
        TemporaryTopic topic = context.createTemporaryTopic();
        JMSConsumer consumer = context.createConsumer(topic);

        context().createProducer().send(topic, "reply");

        assertThat(text(consumer)).isEqualTo("reply");
    }

    @Test
    void aSubscriberWithoutAQueueGetsTheRetainedMessageAndThenDirectMessages() {
        JMSContext context = context();
        context.createProducer().setProperty("JMS_Reprise_Retained", true).send(prices, "last");

        JMSConsumer consumer = context.createConsumer(new JmsTopic("prices/>?snapshot=true"));
        assertThat(text(consumer)).isEqualTo("last");
        assertThat(consumer.receiveNoWait()).isNull();
        context.createProducer()
                .setProperty("JMS_Reprise_DeliveryMode", "DIRECT")
                .send(prices, "next");

        assertThat(text(consumer)).isEqualTo("next");
        assertThat(subscriptions()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"#P2P/QUE/orders", "#P2P/>", "#P2P*/>", "#P2P/>?snapshot=true"})
    void subscriptionCannotReadMessagesSentToQueues(String filter) {
        JMSContext context = shop();
        JmsTopic reserved = new JmsTopic(filter);

        assertThatThrownBy(() -> context.createConsumer(reserved)).isInstanceOf(JMSSecurityRuntimeException.class);
        assertThatThrownBy(() -> context.createDurableConsumer(new JmsTopic(filter.split("\\?", 2)[0]), "copy"))
                .isInstanceOf(JMSSecurityRuntimeException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {">", "*/>", "#*/>", "#P2*/>"})
    void wildcardsDoNotReachQueues(String filter) {
        JMSContext context = context();
        JMSConsumer consumer = context.createConsumer(new JmsTopic(filter));

        context.createProducer().send(orders, "private");

        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void theSelectorOfALiveSubscriberSeesTheDeliveryModeThatTheMessageShows() throws JMSException {
        String selector = "JMSDeliveryMode = 'NON_PERSISTENT' AND JMS_Reprise_DeliveryMode = 'DIRECT'";
        JMSContext local = local();
        List<JMSConsumer> consumers = List.of(
                context().createConsumer(new JmsTopic("prices?topicDelivery=direct"), selector),
                local.createConsumer(local.createTopic("prices?topicDelivery=direct"), selector));

        local.createProducer().send(local.createTopic("prices"), "42");

        for (JMSConsumer consumer : consumers) {
            assertThat(consumer.receive(WAIT_MILLIS).getJMSDeliveryMode())
                    .isEqualTo(jakarta.jms.DeliveryMode.NON_PERSISTENT);
        }
    }

    @Test
    void theSelectorOfALiveSubscriberSeesTheTimeOfArrivalOfAMessageWithoutATimestamp() {
        JMSContext remote = context();
        JMSConsumer consumer = remote.createConsumer(new JmsTopic("prices?topicDelivery=direct"), "JMSTimestamp > 0");
        JMSContext local = local();

        remote.createProducer().setDisableMessageTimestamp(true).send(new JmsTopic("prices"), "without");
        local.createProducer().send(local.createTopic("prices"), "with");

        assertThat(consumer.receiveBody(String.class, WAIT_MILLIS)).isEqualTo("without");
    }
}
