package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.reprise.broker.it.junit.RepriseArquillianTest;
import io.reprise.broker.it.junit.TestBroker;
import io.reprise.broker.it.suite.RepriseClient;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.time.Duration;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Runs outside the server, as a remote client of the application. */
@RepriseArquillianTest(definitions = "shop.json")
@RunAsClient
class ShopClientIT {

    @Deployment(testable = false)
    static WebArchive application() {
        return Shop.archive();
    }

    @Test
    void announcesAShipment(ConnectionFactory factory) {
        JMSContext context = factory.createContext();
        JMSConsumer shipments = context.createConsumer(context.createTopic("shipments"));

        context.createProducer().send(context.createQueue("orders"), "1");

        assertEquals("shipped 1", shipments.receiveBody(String.class, 30_000));
    }

    @Test
    void clockAndFaultsApplyToRemoteClients(TestBroker broker, ConnectionFactory factory) {
        JMSContext context = factory.createContext();
        Queue offers = context.createQueue("offers");
        broker.advance(Duration.ofDays(7));
        factory.createContext()
                .createProducer()
                .setDeliveryDelay(Duration.ofHours(1).toMillis())
                .send(offers, "later");
        context.createProducer().send(offers, "now");
        JMSConsumer consumer = context.createConsumer(offers);
        assertEquals("now", consumer.receiveBody(String.class, 30_000));
        broker.assertThatMessage().withBody("now").wasConsumed();

        broker.deliverNextMessageTwice();
        broker.advance(Duration.ofHours(1));

        assertEquals("later", consumer.receiveBody(String.class, 30_000));
        assertEquals("later", consumer.receiveBody(String.class, 30_000));
        broker.assertNothingLeft();
    }

    @Test
    void replaysTheShipmentsOfTheLastHour(TestBroker broker, RepriseClient management) {
        broker.sendToQueue("orders", "2");
        broker.assertThatMessage().withBody("shipped 2").wasPublishedTo("shipments");
        broker.advance(Duration.ofHours(2));
        broker.sendToQueue("orders", "3");
        broker.assertThatMessage().withBody("shipped 3").wasPublishedTo("shipments");
        broker.createQueue("audit", "shipments");

        management.startReplay("audit", Map.of("fromTime", "-PT1H"));

        management.awaitReplayed("audit", Duration.ofSeconds(30));
        assertEquals(1, management.depth("audit"));
        broker.assertThatMessage().withBody("shipped 3").on("audit").isQueued();
    }

    @Test
    void failedAssertionShowsWhatHappened(TestBroker broker) {
        broker.sendToQueue("orders", "four");
        broker.assertThatMessage().withBody("four").wasAttempted(1);

        AssertionError failure = assertThrows(AssertionError.class, () -> broker.assertNothingLeft(Duration.ZERO));

        String text = failure.getMessage();
        System.out.println(text);
        assertTrue(text.contains("NumberFormatException") && text.contains("has the condition"), text);
    }

    /** Arquillian injects nothing into a nested class, but the kit does. */
    @Nested
    class Prices {
        @Test
        void keepsTheLastPrice(TestBroker broker) {
            broker.publish("prices/tea", "3.20", Map.of("JMS_Reprise_Retained", true));

            assertEquals("3.20", broker.snapshot("prices/tea").orElseThrow());
        }
    }
}
