package io.reprise.broker.it.portable.comparison;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Sessions, listeners and subscriptions. */
final class SessionScenarios extends Scenarios {
    @Override
    void run() {
        for (ConnectionFactory each : List.of(factory, pooled)) {
            String kind = each == pooled ? "pooled " : "";
            observe(kind + "TopicSession sends to a queue", () -> topicSession(each));
            observe(kind + "QueueSession sends to a topic", () -> queueSession(each));
        }
        observe("listener that throws once", this::failingListener);
        observe("receive beside a listener", () -> {
            context.createConsumer(news).setMessageListener(message -> {});
            return attempt(context.createConsumer(work)::receiveNoWait);
        });
        observe("recover", this::recover);
        observe("priorities on a queue", () -> priorities(work));
        observe("priorities on a temporary queue", () -> priorities(context.createTemporaryQueue()));
        observe("delivery delay", () -> {
            context.createProducer().setDeliveryDelay(100).send(work, "m");
            return receive(work).getJMSDeliveryTime() <= System.currentTimeMillis();
        });
        observe("durable subscription", this::durable);
        observe("noLocal", () -> {
            JMSConsumer subscriber = context.createConsumer(news, null, true);
            context.createProducer().send(news, "own");
            return readAll(subscriber, news);
        });
        observe("unsubscribe an unknown name", () -> attempt(() -> context.unsubscribe("unknown")));
        observe("commit without a transaction", () -> attempt(context::commit));
        observe("client id in use", () -> {
            context.setClientID("comparison");
            try (JMSContext second = factory.createContext()) {
                return attempt(() -> second.setClientID("comparison"));
            }
        });
        observe("queue by name", () -> {
            context.createProducer()
                    .send(context.createQueue("comparison.work"), "plain")
                    .send(context.createQueue(work.getQueueName()), "own");
            return drain(work);
        });
        observe(
                "send to an undeclared queue",
                () -> attempt(() -> context.createProducer().send(context.createQueue("undeclared"), "m")));
        observe(
                "send to an undeclared topic",
                () -> attempt(() -> context.createProducer().send(context.createTopic("unheard"), "m")));
    }

    private Object topicSession(ConnectionFactory source) throws JMSException {
        try (TopicConnection connection = ((TopicConnectionFactory) source).createTopicConnection()) {
            Session session = connection.createTopicSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(work).send(session.createTextMessage("m"));
            return List.of(
                    drain(work), attempt(() -> session.createConsumer(work)), attempt(session::createTemporaryQueue));
        }
    }

    private Object queueSession(ConnectionFactory source) throws JMSException {
        JMSConsumer subscriber = context.createConsumer(news);
        try (QueueConnection connection = ((QueueConnectionFactory) source).createQueueConnection()) {
            Session session = connection.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(news).send(session.createTextMessage("m"));
            return List.of(readAll(subscriber, news), attempt(session::createTemporaryTopic));
        }
    }

    private Object failingListener() throws Exception {
        CompletableFuture<Message> second = new CompletableFuture<>();
        AtomicBoolean failed = new AtomicBoolean();
        context.createProducer().send(work, "m");
        context.createConsumer(work).setMessageListener(message -> {
            if (!failed.getAndSet(true)) {
                throw new IllegalStateException("The first delivery fails");
            }
            second.complete(message);
        });
        return describe(second.get(WAIT_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** Receives both messages first. Artemis may count an attempt for one that was only prefetched, depending on timing. */
    private Object recover() throws JMSException {
        context.createProducer().send(work, "a").send(work, "b");
        try (JMSContext manual = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            JMSConsumer consumer = manual.createConsumer(work);
            consumer.receive(WAIT_MILLIS);
            consumer.receive(WAIT_MILLIS);
            manual.recover();
            return List.of(describe(consumer.receive(WAIT_MILLIS)), describe(consumer.receive(WAIT_MILLIS)));
        }
    }

    private Object priorities(Queue queue) {
        context.createProducer()
                .setPriority(1)
                .send(queue, "low")
                .setPriority(9)
                .send(queue, "high");
        return readAll(context.createConsumer(queue), queue);
    }

    private Object durable() {
        context.createSharedDurableConsumer(news, "comparison").close();
        context.createProducer().send(news, "while away");
        try (JMSConsumer subscriber = context.createSharedDurableConsumer(news, "comparison")) {
            return readAll(subscriber, news);
        } finally {
            context.unsubscribe("comparison");
        }
    }

    private static String describe(Message message) throws JMSException {
        return message.getBody(String.class) + " " + message.getIntProperty("JMSXDeliveryCount") + " "
                + message.getJMSRedelivered();
    }
}
