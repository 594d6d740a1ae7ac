package io.reprise.broker.it.demo;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.TextMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Objects;
import java.util.UUID;

/** Publishes each of the week's events as a persistent message. A send returns once it is stored durably. */
@Stateless
public class EarthquakePublisher {

    static final String RUN = "run";
    static final String NUMBER = "number";
    private static final int SEND_ATTEMPTS = 3;

    @Inject
    private JMSContext context;

    /** Publishes all events in file order, numbered from 1 and tagged with the run id. Returns their number. */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public int publish(String run) throws IOException, JMSException {
        try (BufferedReader events = openEvents()) {
            String publisher = UUID.randomUUID().toString();
            int number = 0;
            for (Iterator<String> lines = events.lines().iterator(); lines.hasNext(); ) {
                send(publisher, run, ++number, lines.next());
            }
            return number;
        }
    }

    /** Publishes the first event again, with the given number. */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void publishOne(String run, int number) throws IOException, JMSException {
        try (BufferedReader events = openEvents()) {
            send(UUID.randomUUID().toString(), run, number, events.readLine());
        }
    }

    private void send(String publisher, String run, int number, String line) throws JMSException {
        Earthquake event = Earthquake.parse(line);
        TextMessage message = context.createTextMessage(event.json());
        message.setStringProperty(RUN, run);
        message.setIntProperty(NUMBER, number);
        for (int attempt = 1; ; attempt++) {
            // If the broker fails during a send, the outcome is unknown. These properties let it detect a duplicate.
            message.setStringProperty("JMS_Reprise_PublisherId", publisher);
            message.setLongProperty("JMS_Reprise_PublisherSequence", number);
            try {
                context.createProducer()
                        .setDeliveryMode(DeliveryMode.PERSISTENT)
                        .send(context.createTopic(event.topic()), message);
                return;
            } catch (JMSRuntimeException failure) {
                if (attempt == SEND_ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    private static BufferedReader openEvents() {
        InputStream file = Objects.requireNonNull(
                EarthquakePublisher.class.getResourceAsStream("earthquakes.jsonl"), "earthquakes.jsonl");
        return new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8));
    }
}
