package io.reprise.broker.it.portable.comparison;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.transaction.UserTransaction;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** A group of scenarios. Each gets a new context and empty queues. */
abstract class Scenarios {
    static final long WAIT_MILLIS = 20_000;

    private static final String END = "end of the scenario";

    final ConnectionFactory factory = lookUp("java:/ConnectionFactory");
    final ConnectionFactory pooled = lookUp("java:/JmsXA");
    final UserTransaction transaction = lookUp("java:comp/UserTransaction");
    final Queue work = lookUp("java:/comparison/work");
    final Queue requests = lookUp("java:/comparison/requests");
    final Queue replies = lookUp("java:/comparison/replies");
    final Topic news = lookUp("java:/comparison/news");

    JMSContext context;
    private PrintWriter out;

    interface Action {
        void run() throws Exception;
    }

    interface Change {
        void apply(Message message) throws Exception;
    }

    /** Calls {@link #observe} for each scenario. */
    abstract void run();

    final void printTo(PrintWriter target) {
        out = target;
        run();
    }

    final void observe(String name, Callable<Object> scenario) {
        try (JMSContext own = factory.createContext()) {
            context = own;
            String line = name + " -> " + outcome(scenario);
            System.getLogger(Scenarios.class.getName()).log(System.Logger.Level.INFO, line);
            out.println(line);
        }
        drain(work);
        drain(replies);
    }

    /** Describes a result, or the first class of an exception that belongs to neither broker. */
    static String outcome(Callable<Object> call) {
        try {
            Object result = call.call();
            return result instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(result);
        } catch (Exception e) {
            System.getLogger(Scenarios.class.getName())
                    .log(System.Logger.Level.INFO, e + ", caused by " + e.getCause());
            Class<?> type = e.getClass();
            while (type.getName().matches(".*(activemq|qpid|reprise).*")) {
                type = type.getSuperclass();
            }
            return "throws " + type.getSimpleName();
        }
    }

    static String attempt(Action action) {
        return outcome(() -> {
            action.run();
            return "ok";
        });
    }

    final Message roundTrip(Message message) {
        context.createProducer().send(work, message);
        return receive(work);
    }

    final Message sendWith(Change change) throws Exception {
        Message message = context.createTextMessage("m");
        change.apply(message);
        return roundTrip(message);
    }

    final Message receive(Queue queue) {
        try (JMSConsumer consumer = context.createConsumer(queue)) {
            return consumer.receive(WAIT_MILLIS);
        }
    }

    /** Removes a queue's messages, and returns their texts. */
    final List<String> drain(Queue queue) {
        try (JMSContext own = factory.createContext()) {
            return readAll(own.createConsumer(queue), queue);
        }
    }

    /** Reads up to a marker, so that finding nothing takes no time-out. */
    final List<String> readAll(JMSConsumer consumer, Destination source) {
        try (JMSContext sender = factory.createContext()) {
            sender.createProducer().setPriority(0).setProperty("marker", true).send(source, END);
        }
        List<String> texts = new ArrayList<>();
        while (true) {
            Message next = Objects.requireNonNull(consumer.receive(WAIT_MILLIS), "The marker is missing");
            String text = outcome(() -> next.getBody(String.class));
            if (text.equals(END)) {
                return texts;
            }
            texts.add(text);
        }
    }

    @SuppressWarnings("BanJNDI") // The names are constants.
    static <T> T lookUp(String name) {
        try {
            return InitialContext.doLookup(name);
        } catch (NamingException e) {
            throw new IllegalStateException(e);
        }
    }
}
