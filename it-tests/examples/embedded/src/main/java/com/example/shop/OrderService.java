package com.example.shop;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Takes orders and ships each one once, with nothing but Jakarta Messaging. The body of an order is its number. */
public final class OrderService {
    private final ConnectionFactory factory;
    private final Set<Long> shipped = ConcurrentHashMap.newKeySet();

    public OrderService(ConnectionFactory factory) {
        this.factory = factory;
    }

    public void order(long number, Duration delay) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer()
                    .setDeliveryDelay(delay.toMillis())
                    .send(context.createQueue("orders"), Long.toString(number));
        }
    }

    public void offerForAnHour(String text) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer()
                    .setTimeToLive(Duration.ofHours(1).toMillis())
                    .send(context.createQueue("offers"), text);
        }
    }

    /** Ships orders until the returned context is closed. */
    public JMSContext startShipping() {
        JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED);
        context.createConsumer(context.createQueue("orders")).setMessageListener(order -> ship(order, context));
        return context;
    }

    private void ship(Message order, JMSContext context) {
        try {
            long number = Long.parseLong(order.getBody(String.class));
            if (!shipped.contains(number)) {
                context.createProducer().send(context.createTopic("shipments"), "shipped " + number);
            }
            context.commit();
            shipped.add(number);
        } catch (JMSException | RuntimeException e) {
            context.rollback();
        }
    }
}
