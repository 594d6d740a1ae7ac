package com.example.orders;

import io.reprise.broker.it.EmbeddedBroker;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;

/** Sends two orders, restarts the broker and receives one by selector. Reads DB_URL, DB_USER and DB_PASSWORD. */
public final class OrderProgram {
    private OrderProgram() {}

    public static void main(String[] arguments) {
        try (EmbeddedBroker broker = start();
                JMSContext context = broker.connectionFactory().createContext()) {
            Queue orders = broker.createQueue("orders");
            context.createProducer().setProperty("region", "us").send(orders, "order 6");
            context.createProducer().setProperty("region", "eu").send(orders, "order 7");
        }
        try (EmbeddedBroker broker = start();
                JMSContext context = broker.connectionFactory().createContext()) {
            Queue orders = context.createQueue("orders");
            String order = context.createConsumer(orders, "region = 'eu'").receiveBody(String.class, 30_000);
            System.out.println("Received " + order);
        }
    }

    private static EmbeddedBroker start() {
        return EmbeddedBroker.start(variable("DB_URL"), variable("DB_USER"), variable("DB_PASSWORD"));
    }

    private static String variable(String name) {
        String value = System.getenv(name);
        if (value == null) {
            throw new IllegalStateException("Set the environment variable " + name);
        }
        return value;
    }
}
