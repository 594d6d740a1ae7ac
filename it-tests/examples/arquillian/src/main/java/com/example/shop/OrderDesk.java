package com.example.shop;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import java.time.Duration;

/** Takes orders. */
@Stateless
@JMSDestinationDefinition(name = OrderDesk.ORDERS, interfaceName = "jakarta.jms.Queue", destinationName = "orders")
@JMSDestinationDefinition(name = OrderDesk.OFFERS, interfaceName = "jakarta.jms.Queue", destinationName = "offers")
@JMSDestinationDefinition(
        name = OrderDesk.SHIPMENTS,
        interfaceName = "jakarta.jms.Topic",
        destinationName = "shipments")
public class OrderDesk {
    static final String ORDERS = "java:app/jms/orders";
    static final String OFFERS = "java:app/jms/offers";
    static final String SHIPMENTS = "java:app/jms/shipments";

    @Inject
    private JMSContext jms;

    @Resource(lookup = ORDERS)
    private Queue orders;

    @Resource(lookup = OFFERS)
    private Queue offers;

    public void order(long number) {
        jms.createProducer().send(orders, Long.toString(number));
    }

    public void orderForTomorrow(long number) {
        jms.createProducer().setDeliveryDelay(Duration.ofDays(1).toMillis()).send(orders, Long.toString(number));
    }

    public void offerForAnHour(String text) {
        jms.createProducer().setTimeToLive(Duration.ofHours(1).toMillis()).send(offers, text);
    }
}
