package io.reprise.broker.it.portable.comparison;

import jakarta.jms.BytesMessage;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Both sides of the limits on sizes and counts. */
final class SizeScenarios extends Scenarios {
    @Override
    void run() {
        for (int megabytes : new int[] {12, 31}) {
            observe(megabytes + " MB to a queue", () -> transfer(megabytes, work));
            observe(megabytes + " MB to a temporary queue", () -> transfer(megabytes, context.createTemporaryQueue()));
            observe(megabytes + " MB to a subscriber", () -> transfer(megabytes, news));
        }
        observe("12 MB to a temporary topic", () -> transfer(12, context.createTemporaryTopic()));
        observe(
                "12 MB to a shared subscription",
                () -> transfer(12, news, context.createSharedConsumer(news, "large")));
        observe("12 MB to a durable subscription", () -> {
            try (JMSConsumer subscriber = context.createSharedDurableConsumer(news, "large")) {
                return transfer(12, news, subscriber);
            } finally {
                context.unsubscribe("large");
            }
        });
        String text = "x".repeat(70_000);
        observe(
                "long property",
                () -> sendWith(message -> message.setStringProperty("p", text))
                        .getStringProperty("p")
                        .length());
        observe(
                "long property name",
                () -> sendWith(message -> message.setIntProperty(text, 1)).getIntProperty(text));
        observe(
                "long correlation id",
                () -> sendWith(message -> message.setJMSCorrelationID(text))
                        .getJMSCorrelationID()
                        .length());
        observe(
                "long type",
                () -> sendWith(message -> message.setJMSType(text)).getJMSType().length());
        observe(
                "long group id",
                () -> sendWith(message -> message.setStringProperty("JMSXGroupID", text))
                        .getStringProperty("JMSXGroupID")
                        .length());
        observe(
                "2,000 properties",
                () -> sendWith(message -> {
                            for (int i = 0; i < 2_000; i++) {
                                message.setIntProperty("p" + i, i);
                            }
                        })
                        .getIntProperty("p1999"));
        observe(
                "long client id and subscription name",
                () -> attempt(() -> {
                    String name = "a b/c.".repeat(50);
                    context.setClientID(name);
                    context.createDurableConsumer(news, name).close();
                    context.unsubscribe(name);
                }));
        observe("10,001 messages in one transaction", () -> largeTransaction(10_001));
        observe(
                "1,001 consumers of a queue",
                () -> attempt(() -> IntStream.range(0, 1_001).forEach(i -> context.createConsumer(work))));
    }

    private Object transfer(int megabytes, Destination destination) throws JMSException {
        return transfer(megabytes, destination, context.createConsumer(destination));
    }

    private Object transfer(int megabytes, Destination destination, JMSConsumer consumer) throws JMSException {
        byte[] body = new byte[megabytes * 1_000_000];
        new Random(megabytes).nextBytes(body);
        context.createProducer().send(destination, body).send(destination, "next");
        return consumer.receive(WAIT_MILLIS) instanceof BytesMessage bytes
                        && Arrays.equals(body, bytes.getBody(byte[].class))
                ? "intact"
                : "lost";
    }

    private Object largeTransaction(int messages) {
        try (JMSContext batch = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSProducer producer = batch.createProducer();
            IntStream.range(0, messages).forEach(i -> producer.send(work, "m"));
            batch.commit();
            JMSConsumer consumer = batch.createConsumer(work);
            long received = Stream.generate(() -> consumer.receive(WAIT_MILLIS / 4))
                    .limit(messages)
                    .takeWhile(Objects::nonNull)
                    .count();
            batch.commit();
            return received;
        }
    }
}
