package io.reprise.broker.it.portable.comparison;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Properties and headers. */
final class PropertyScenarios extends Scenarios {
    @Override
    void run() {
        types();
        names();
        headers();
        copies();
    }

    private void types() {
        for (Object value :
                List.of(true, (byte) 1, (short) 2, 3, 4L, 5.5f, 6.5, "7", new byte[] {8}, 'c', BigDecimal.TEN)) {
            observe(
                    "property of type " + value.getClass().getSimpleName(),
                    () -> conversions(sendWith(message -> message.setObjectProperty("p", value))));
        }
        observe("missing property", () -> conversions(sendWith(message -> {})));
        observe(
                "null property exists",
                () -> sendWith(message -> message.setStringProperty("p", null)).propertyExists("p"));
        observe(
                "empty property exists",
                () -> sendWith(message -> message.setStringProperty("p", "")).propertyExists("p"));
        observe("byte[] property of a pooled producer", () -> {
            try (JMSContext managed = pooled.createContext()) {
                managed.createProducer().setProperty("p", new byte[] {1}).send(work, "m");
            }
            return receive(work).getObjectProperty("p");
        });
    }

    private static String conversions(Message message) {
        return Stream.<Callable<Object>>of(
                        () -> message.getObjectProperty("p"),
                        () -> message.getStringProperty("p"),
                        () -> message.getBooleanProperty("p"),
                        () -> message.getLongProperty("p"),
                        () -> message.getDoubleProperty("p"))
                .map(Scenarios::outcome)
                .collect(Collectors.joining(", "))
                .replace("throws MessageFormatException", "-");
    }

    private void names() {
        for (String name : List.of("X-B3-TraceId", "a.b", "1st", "NOT", "")) {
            observe("read the property '" + name + "'", () -> {
                Message received = sendWith(message -> {});
                return Arrays.asList(
                        received.getStringProperty(name),
                        received.getObjectProperty(name),
                        received.propertyExists(name),
                        context.createMessage().getStringProperty(name));
            });
        }
        for (String name : List.of(
                "X-B3-TraceId",
                "a.b",
                "NOT",
                "",
                "$a_1",
                "JMSXGroupID",
                "JMSXGroupSeq",
                "JMSXUserID",
                "JMSXAppID",
                "JMSXDeliveryCount",
                "JMS_IBM_Format",
                "JMSOther",
                "JMSCorrelationID",
                "JMSType")) {
            observe(
                    "set the property '" + name + "'",
                    () -> sendWith(message -> message.setStringProperty(name, "5"))
                            .getStringProperty(name));
        }
        observe(
                "set a property of a received message",
                () -> attempt(() -> sendWith(message -> {}).setIntProperty("p", 1)));
        observe("listed properties", () -> names(sendWith(message -> message.setIntProperty("p", 1))));
        observe(
                "group sequence 0",
                () -> sendWith(message -> message.setIntProperty("JMSXGroupSeq", 0))
                        .getIntProperty("JMSXGroupSeq"));
        observe("missing group sequence", () -> sendWith(message -> {}).getIntProperty("JMSXGroupSeq"));
    }

    private void headers() {
        observe("default headers", () -> {
            Message m = sendWith(message -> {});
            return Arrays.asList(
                    m.getJMSMessageID().startsWith("ID:"),
                    m.getJMSPriority(),
                    m.getJMSDeliveryMode(),
                    m.getJMSExpiration(),
                    m.getJMSRedelivered(),
                    m.getJMSType(),
                    m.getJMSReplyTo(),
                    m.getJMSCorrelationID());
        });
        for (String id : List.of("order 1", "ID:other", "")) {
            observe(
                    "correlation id '" + id + "' is kept",
                    () -> id.equals(
                            sendWith(message -> message.setJMSCorrelationID(id)).getJMSCorrelationID()));
        }
        observe(
                "binary correlation id",
                () -> sendWith(message -> message.setJMSCorrelationIDAsBytes(new byte[] {1, -1}))
                        .getJMSCorrelationIDAsBytes());
        observe(
                "text correlation id as bytes",
                () -> sendWith(message -> message.setJMSCorrelationID("ab")).getJMSCorrelationIDAsBytes());
        observe(
                "destination equals the declared queue",
                () -> sendWith(message -> {}).getJMSDestination().equals(work));
        observe(
                "declared queue equals the destination",
                () -> work.equals(sendWith(message -> {}).getJMSDestination()));
        observe(
                "destination equals a queue that was created by name",
                () -> sendWith(message -> {}).getJMSDestination().equals(context.createQueue("comparison.work")));
        observe("declared queue equals the headers of the sent message", () -> {
            Message sent = context.createTextMessage("m");
            sent.setJMSReplyTo(requests);
            roundTrip(sent);
            return work.equals(sent.getJMSDestination()) && requests.equals(sent.getJMSReplyTo());
        });
        observe(
                "name of the destination",
                () -> ((Queue) sendWith(message -> {}).getJMSDestination()).getQueueName());
    }

    private void copies() {
        for (boolean asText : new boolean[] {true, false}) {
            observe("copy a dead letter's properties as " + (asText ? "strings" : "objects"), () -> {
                Message dead = deadLetter();
                return sendWith(copy -> {
                            for (String name : names(dead)) {
                                copy.setObjectProperty(
                                        name, asText ? dead.getStringProperty(name) : dead.getObjectProperty(name));
                            }
                        })
                        .getIntProperty("compared");
            });
        }
        observe("send a dead letter again", () -> roundTrip(deadLetter()).getIntProperty("JMSXDeliveryCount"));
    }

    private Message deadLetter() {
        context.createProducer().setProperty("compared", 1).send(work, "poison");
        try (JMSContext failing = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = failing.createConsumer(work);
            for (int attempt = 0; attempt < 10; attempt++) {
                consumer.receive(WAIT_MILLIS);
                failing.rollback();
            }
        }
        return context.createConsumer(lookUp("java:/jms/queue/DLQ"), "compared = 1")
                .receive(WAIT_MILLIS);
    }

    private static List<String> names(Message message) throws JMSException {
        Enumeration<?> names = message.getPropertyNames();
        return Collections.list(names).stream().map(String::valueOf).sorted().toList();
    }
}
