package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.junit.Injected;
import io.reprise.broker.it.junit.MessageAssert;
import io.reprise.broker.it.junit.RepriseTest;
import io.reprise.broker.it.junit.TestBroker;
import io.reprise.broker.model.delivery.DeathReason;
import jakarta.jms.ConnectionFactory;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@RepriseTest(definitions = "shop.json")
class OrderServiceTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @Injected
    private TestBroker broker;

    private OrderService service;

    @BeforeEach
    void start(ConnectionFactory factory) {
        service = new OrderService(factory);
        service.startShipping();
    }

    @Test
    void shipsAnOrder() {
        service.order(1, Duration.ZERO);

        broker.assertThatMessage().withBody("1").on("orders").wasConsumed();
        broker.assertThatMessage().withBody("shipped 1").wasPublishedTo("shipments");
        broker.assertNothingLeft();
    }

    @Test
    void triesAnInvalidOrderEveryHourAndThenGivesUp() {
        broker.sendToQueue("orders", "one");

        MessageAssert order = broker.assertThatMessage().withBody("one").on("orders");
        order.wasAttempted(1);
        broker.advance(HOUR);
        order.wasAttempted(2);
        broker.advance(HOUR);
        order.wasAttempted(3).wasDeadLettered(DeathReason.REDELIVERY);
    }

    @Test
    void shipsADelayedOrderWhenItIsDue() {
        service.order(1, Duration.ofDays(1));

        broker.advance(Duration.ofHours(23));
        broker.assertThatMessage().withBody("1").isQueued().wasAttempted(0);
        broker.advance(HOUR);
        broker.assertThatMessage().withBody("shipped 1").wasPublishedTo("shipments");
    }

    @Test
    void offerEndsAfterAnHour() {
        broker.createQueue("offers");
        service.offerForAnHour("two for one");

        broker.advance(HOUR);

        broker.assertThatMessage().on("offers").wasDeadLettered(DeathReason.TTL);
    }

    @Test
    void shipsOnceWhenAnOrderIsDeliveredTwice() {
        broker.deliverNextMessageTwice();

        service.order(1, Duration.ZERO);

        broker.assertThatMessage().withBody("1").wasConsumed().wasAttempted(2);
        broker.assertThatMessage().withBody("shipped 1").wasPublishedTo("shipments", 1);
    }

    @Test
    void shipsOnceWhenTheFirstCommitFails() {
        broker.failNextCommit();

        broker.sendToQueue("orders", "1");

        MessageAssert order = broker.assertThatMessage().withBody("1");
        order.wasAttempted(1).isQueued();
        broker.advance(HOUR);
        order.wasConsumed().wasAttempted(2);
        broker.assertThatMessage().withBody("shipped 1").wasPublishedTo("shipments", 1);
    }

    @Test
    void keepsAnOrderAcrossARestart() {
        service.order(1, HOUR);

        broker.restart();
        service.startShipping();
        broker.advance(HOUR);

        broker.assertThatMessage().withBody("shipped 1").wasPublishedTo("shipments", 1);
    }

    @Test
    void shipsTheOrdersOfAFile() {
        broker.loadMessages("monday.jsonl");

        broker.assertThatMessage().on("orders").wasConsumed(2);
        assertThat(broker.snapshot("prices/tea")).contains("4.20");
        broker.advance(HOUR);
        assertThat(broker.snapshot("prices/tea")).isEmpty();
    }

    @Test
    void replaysTheShipmentsOfTheLastHour() {
        service.order(1, Duration.ZERO);
        broker.assertNothingLeft();
        broker.advance(Duration.ofHours(2));
        service.order(2, Duration.ZERO);
        broker.assertNothingLeft();
        broker.createQueue("audit", "shipments");

        broker.startReplay("audit", broker.now().minus(HOUR));

        assertThat(broker.assertThatMessage().on("audit").isQueued().bodies()).containsExactly("shipped 2");
    }

    @Test
    void failedAssertionShowsWhatHappened() {
        broker.sendToQueue("orders", "one");
        broker.assertThatMessage().withBody("one").wasAttempted(1);

        assertThatThrownBy(() -> broker.assertNothingLeft(Duration.ZERO))
                .hasMessageContainingAll("Failed on queue 'orders' in attempt 1", "has the condition");
    }
}
