package io.reprise.broker.it.demo;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Specializes;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;

/** Sends each receipt to a queue in the delivery's transaction, so that it survives the node that received the earthquake. */
@ApplicationScoped
@Specializes
public class ClusterReceipts extends Receipts {
    public static final String QUEUE = "earthquakes-receipts";

    @Inject
    private JMSContext context;

    @Override
    void addOnCommit(Receipt receipt) {
        context.createProducer()
                .setProperty("queue", receipt.queue())
                .setProperty(EarthquakePublisher.RUN, receipt.run())
                .setProperty(EarthquakePublisher.NUMBER, receipt.number())
                .setProperty("topic", receipt.topic())
                .setProperty("node", System.getProperty("jboss.node.name"))
                .send(context.createQueue(QUEUE), receipt.event().json());
    }

    static Receipt decode(Message message) throws JMSException {
        return new Receipt(
                message.getStringProperty("queue"),
                message.getStringProperty(EarthquakePublisher.RUN),
                message.getIntProperty(EarthquakePublisher.NUMBER),
                message.getStringProperty("topic"),
                Earthquake.parse(message.getBody(String.class)),
                message.getStringProperty("node"));
    }
}
