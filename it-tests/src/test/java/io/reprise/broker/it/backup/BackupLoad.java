package io.reprise.broker.it.backup;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.campaign.Campaign;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/**
 * Generates load during a backup. Publishers send pairs of messages in transactions, and consumers drain one queue.
 * Every tenth pair has bodies so large that the broker stores them separately, before it commits the messages.
 */
final class BackupLoad implements AutoCloseable {
    static final String TOPIC = "backup/load";
    static final String WORK = "work";
    static final String AUDIT = "audit";

    private static final int PUBLISHERS = 3;
    private static final int CONSUMERS = 2;
    private static final int LARGE_BODY_CHARS = 300_000;

    /** At full speed, the data grows as fast as a backup copies it, and restoring it takes most of a test's time. */
    private static final Duration PUBLISHER_PACE = Campaign.isLongForm() ? Duration.ZERO : Duration.ofMillis(20);

    private final EmbeddedBroker broker;
    private final BackupLedger ledger;
    private final ExecutorService threads = Executors.newFixedThreadPool(PUBLISHERS + CONSUMERS);
    private final List<Future<?>> workers = new ArrayList<>();
    private volatile boolean stopped;

    BackupLoad(EmbeddedBroker broker, BackupLedger ledger) {
        this.broker = broker;
        this.ledger = ledger;
        for (int i = 0; i < PUBLISHERS; i++) {
            int publisher = i;
            workers.add(threads.submit(() -> publish(publisher)));
        }
        for (int i = 0; i < CONSUMERS; i++) {
            workers.add(threads.submit(this::consume));
        }
    }

    /** Returns the body of the message with this name. The body depends only on the name. */
    static String body(String name) {
        boolean large = Integer.parseInt(name.substring(name.indexOf('-') + 1)) / 2 % 10 == 3;
        return name + ":" + (large ? name.repeat(LARGE_BODY_CHARS / name.length()) : "");
    }

    static String name(Message message) throws JMSException {
        String text = ((TextMessage) message).getText();
        return text.substring(0, text.indexOf(':'));
    }

    private Void publish(int publisher) throws JMSException {
        try (Connection connection = broker.connectionFactory().createConnection();
                Session session = connection.createSession(Session.SESSION_TRANSACTED);
                MessageProducer producer = session.createProducer(session.createTopic(TOPIC))) {
            for (int i = 0; !stopped; i += 2) {
                List<String> pair = List.of(publisher + "-" + i, publisher + "-" + (i + 1));
                ledger.attempted.addAll(pair);
                for (String name : pair) {
                    producer.send(session.createTextMessage(body(name)));
                }
                session.commit();
                ledger.stored.addAll(pair);
                LockSupport.parkNanos(PUBLISHER_PACE.toNanos());
            }
        }
        return null;
    }

    private Void consume() throws JMSException {
        try (Connection connection = broker.connectionFactory().createConnection();
                Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
                MessageConsumer consumer = session.createConsumer(session.createQueue(WORK))) {
            connection.start();
            while (!stopped) {
                Message message = consumer.receive(100);
                if (message != null) {
                    String name = name(message);
                    ledger.received.add(name);
                    message.acknowledge();
                    ledger.acknowledged.add(name);
                }
            }
        }
        return null;
    }

    /** Stops the load, and throws the failure of any of its threads. */
    @Override
    public void close() throws Exception {
        stopped = true;
        for (Future<?> worker : workers) {
            worker.get();
        }
        threads.shutdown();
    }
}
