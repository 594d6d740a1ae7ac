package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.reprise.broker.it.junit.Injected;
import io.reprise.broker.it.junit.MessageAssert;
import io.reprise.broker.it.junit.RepriseArquillianTest;
import io.reprise.broker.it.junit.TestBroker;
import io.reprise.broker.model.delivery.DeathReason;
import jakarta.ejb.EJBException;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.Optional;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs inside the server, where the application's beans can be injected. */
@RepriseArquillianTest(definitions = "shop.json")
class ShopIT {
    private static final Duration HOUR = Duration.ofHours(1);

    @Inject
    private OrderDesk desk;

    @Injected
    private TestBroker broker;

    @Deployment
    static WebArchive application() {
        return Shop.archive();
    }

    @Test
    void shipsAnOrder() {
        desk.order(1);

        broker.assertThatMessage().withBody("1").on("orders").wasConsumed();
        broker.assertThatMessage().withBody("shipped 1").wasPublishedTo("shipments");
        broker.assertNothingLeft();
    }

    @Test
    void triesAnInvalidOrderEveryHourAndThenGivesUp() {
        broker.sendToQueue("orders", "two");

        MessageAssert order = broker.assertThatMessage().withBody("two").on("orders");
        order.wasAttempted(1);
        broker.advance(HOUR);
        order.wasAttempted(2);
        broker.advance(HOUR);
        order.wasAttempted(3).wasDeadLettered(DeathReason.REDELIVERY).wasDeadLettered(NumberFormatException.class);
        assertThrows(AssertionError.class, () -> order.within(Duration.ZERO).wasDeadLettered(ArithmeticException.class));
    }

    /** In the server, Arquillian would run each value three times. */
    @ParameterizedTest
    @ValueSource(strings = {"11", "12", "13"})
    @RunAsClient
    void shipsEachOrder(String order) {
        broker.sendToQueue("orders", order);

        broker.assertThatMessage().withBody("shipped " + order).wasPublishedTo("shipments");
    }

    @Test
    void shipsAnOrderForTomorrowADayLater() {
        desk.orderForTomorrow(3);

        broker.advance(Duration.ofHours(23));
        broker.assertThatMessage().withBody("3").isQueued().wasAttempted(0);
        broker.advance(HOUR);
        broker.assertThatMessage().withBody("shipped 3").wasPublishedTo("shipments");
    }

    @Test
    void offerEndsAfterAnHour() {
        desk.offerForAnHour("two for one");

        broker.advance(HOUR);

        broker.assertThatMessage().on("offers").wasDeadLettered(DeathReason.TTL);
    }

    @Test
    void shipsOnceWhenAnOrderIsDeliveredTwice() {
        broker.deliverNextMessageTwice();

        desk.order(4);

        broker.assertThatMessage().withBody("4").wasConsumed().wasAttempted(2);
        broker.assertThatMessage().withBody("shipped 4").wasPublishedTo("shipments", 1);
    }

    @Test
    void shipsOnceWhenTheFirstCommitFails() {
        broker.failNextCommit();

        broker.sendToQueue("orders", "5");

        MessageAssert order = broker.assertThatMessage().withBody("5");
        order.wasAttempted(1).isQueued();
        broker.advance(HOUR);
        order.wasConsumed().wasAttempted(2);
        broker.assertThatMessage().withBody("shipped 5").wasPublishedTo("shipments", 1);
    }

    @Test
    void reportsAnOrderThatCannotBeStored() {
        broker.failNextCommit();

        assertThrows(EJBException.class, () -> desk.order(6));

        assertTrue(broker.assertThatMessage().bodies().isEmpty());
    }

    @Test
    void keepsAnOrderAcrossARestart() {
        desk.orderForTomorrow(7);

        broker.restart();
        broker.advance(Duration.ofDays(1));

        broker.assertThatMessage().withBody("shipped 7").wasPublishedTo("shipments", 1);
    }

    @Test
    void shipsTheOrdersOfAFile() {
        broker.loadMessages("monday.jsonl");

        broker.assertThatMessage().on("orders").wasConsumed(2);
        broker.assertThatMessage().withBodyContaining("shipped 10").wasPublishedTo("shipments", 2);
        assertEquals(Optional.of("4.20"), broker.snapshot("prices/tea"));
        broker.advance(HOUR);
        assertEquals(Optional.empty(), broker.snapshot("prices/tea"));
    }

    @Test
    void offerCanBeReceived(ConnectionFactory factory) {
        desk.offerForAnHour("free delivery");

        JMSContext context = factory.createContext();

        assertEquals(
                "free delivery",
                context.createConsumer(context.createQueue("offers")).receiveBody(String.class, 30_000));
    }
}
