package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.testing.TestControl;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControlledClockTest extends KitFixture {

    @Test
    void endsABackOffOnlyWhenItsTimeHasPassed() {
        broker.sendToQueue("orders", "1");
        failOnce("1");

        broker.advance(ALMOST_AN_HOUR);
        assertThat(poll()).isNull();
        broker.advance(HOUR.minus(ALMOST_AN_HOUR));

        assertThat(poll()).isEqualTo("1");
    }

    @Test
    void deliveryDelayCountsFromTheAdvancedTime() {
        broker.advance(Duration.ofDays(400));
        context.createProducer().setDeliveryDelay(HOUR.toMillis()).send(orders, "1");

        broker.advance(ALMOST_AN_HOUR);
        assertThat(poll()).isNull();
        broker.advance(HOUR.minus(ALMOST_AN_HOUR));

        assertThat(poll()).isEqualTo("1");
    }

    @Test
    void delayedTopicMessageReachesALiveSubscriberAndCountsAsOnePublication() {
        JMSConsumer live = context.createConsumer(context.createTopic("prices/tea?topicDelivery=direct"));
        context.createProducer().setDeliveryDelay(HOUR.toMillis()).send(context.createTopic("prices/tea"), "4");

        broker.advance(HOUR);

        assertThat(live.receiveBody(String.class, TIMEOUT_MILLIS)).isEqualTo("4");
        broker.assertThatMessage().wasPublishedTo("prices/*", 1);
    }

    @Test
    void messageHasExpiredWhenAdvanceReturns() {
        broker.createQueue("expiring");
        context.createProducer().setTimeToLive(HOUR.toMillis()).send(context.createQueue("expiring"), "1");
        MessageAssert now = broker.assertThatMessage().on("expiring").within(Duration.ZERO);

        broker.advance(ALMOST_AN_HOUR);
        now.isQueued();
        broker.advance(HOUR);

        now.wasDeadLettered(DeathReason.TTL);
    }

    @Test
    void snapshotExpires() {
        context.createProducer().setProperty("JMS_Reprise_Retained", true).send(context.createTopic("prices/tea"), "4");

        broker.advance(ALMOST_AN_HOUR);
        assertThat(broker.snapshot("prices/tea")).contains("4");
        broker.advance(HOUR);

        assertThat(broker.snapshot("prices/tea")).isEmpty();
    }

    @Test
    void consumersRelativeReplayStartFollowsTheClock(Broker api) {
        broker.publish("news", "old");
        broker.advance(Duration.ofHours(2));
        broker.publish("news", "recent");
        api.administration("default")
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "audit",
                        EndpointSettings.clientCreated(EndpointKind.QUEUE),
                        List.of(TopicFilter.of("news")));

        JMSConsumer consumer = context.createConsumer(context.createQueue("audit?replayFrom=-PT1H&replayId=a"));

        assertThat(consumer.receiveBody(String.class, TIMEOUT_MILLIS)).isEqualTo("recent");
    }

    @Test
    void ownershipAndOpenDeliveriesOutlastAYear(Broker api) {
        broker.sendToQueue("orders", "1");
        JMSContext transacted = receiveInTransaction("1");

        broker.advance(Duration.ofDays(365));
        transacted.commit();

        broker.assertThatMessage().wasConsumed().wasAttempted(1);
        assertThat(api.health()).allMatch(HealthCheck::up);
    }

    @Test
    void uncommittedStreamedBodyDoesNotTimeOut() throws JMSException {
        JMSContext transacted = factory.createContext(JMSContext.SESSION_TRANSACTED);
        BytesMessage large = transacted.createBytesMessage();
        large.setObjectProperty("JMS_AMQ_InputStream", new ByteArrayInputStream(new byte[3_000_000]));
        transacted.createProducer().send(orders, large);

        broker.advance(Duration.ofDays(1));
        transacted.commit();

        broker.assertThatMessage().on("orders").isQueued();
    }

    @Test
    void refusesToGoBackOrToOverflow() {
        assertThatThrownBy(() -> broker.advance(HOUR.negated())).hasMessageContaining("0 or more");
        assertThatThrownBy(() -> broker.advance(Duration.ofSeconds(Long.MAX_VALUE)))
                .hasMessageContaining("1,000 years");
    }

    @Test
    void ordinaryBrokerOffersNoControlWhateverItsSystemProperties() {
        TestSchema schema = TestSchema.create();
        System.setProperty("reprise.testMode", "true");
        try (EmbeddedBroker ordinary = EmbeddedBroker.start(schema.jdbcUrl(), schema.user(), schema.password())) {
            assertThatThrownBy(() -> TestControl.of((BrokerSpi) ordinary.broker()))
                    .hasMessageContaining("not in test mode");
        } finally {
            System.clearProperty("reprise.testMode");
        }
    }
}
