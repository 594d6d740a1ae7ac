package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;
import java.util.UUID;

/** Sends messages with Artemis's keys. The text names the scenario, which prints what arrived. */
@JMSDestinationDefinition(name = "java:/queue/steps", interfaceName = "jakarta.jms.Queue", destinationName = "Steps")
@JMSDestinationDefinition(
        name = "java:/queue/payments",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Payments")
@JMSDestinationDefinition(name = "java:/queue/prices", interfaceName = "jakarta.jms.Queue", destinationName = "Prices")
@WebServlet("/keys")
public class KeysServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;
    private static final String DUPLICATE_ID = "_AMQ_DUPL_ID";
    private static final String END = "end";

    @Resource(lookup = "java:/ConnectionFactory")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/queue/steps")
    private Queue steps;

    @Resource(lookup = "java:/queue/payments")
    private Queue payments;

    @Resource(lookup = "java:/queue/prices")
    private Queue prices;

    @Override
    protected void run(String text, PrintWriter out) {
        String id = UUID.randomUUID().toString();
        try (JMSContext context = factory.createContext()) {
            switch (text) {
                case "duplicate" -> {
                    context.createProducer()
                            .setProperty(DUPLICATE_ID, id)
                            .send(payments, "first")
                            .send(payments, "again");
                    print(context, payments, out);
                }
                case "transaction" -> {
                    sendTransaction(id, out);
                    sendTransaction(id, out);
                    print(context, payments, out);
                }
                case "lastValue" -> {
                    context.createProducer()
                            .setProperty("_AMQ_LVQ_NAME", "a")
                            .send(prices, "a1")
                            .send(prices, "a2");
                    context.createProducer().setProperty("_AMQ_LVQ_NAME", "b").send(prices, "b1");
                    context.createProducer().send(prices, "plain").send(prices, "plain");
                    context.createProducer().setProperty("_AMQ_LVQ_NAME", "a").send(prices, "a3");
                    print(context, prices, out);
                }
                default -> sendGroups(context, text);
            }
        }
    }

    private void sendGroups(JMSContext context, String text) {
        for (int i = 0; i < 120; i++) {
            context.createProducer()
                    .setProperty("JMSXGroupID", text + i % 4)
                    .setProperty("step", i / 4 + 1)
                    .send(steps, text);
        }
    }

    /** One duplicate id stands for the whole transaction. */
    private void sendTransaction(String id, PrintWriter out) {
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            context.createProducer().setProperty(DUPLICATE_ID, id).send(payments, "debit");
            context.createProducer().send(payments, "credit");
            context.commit();
        } catch (JMSRuntimeException e) {
            out.println("refused");
        }
    }

    private static void print(JMSContext context, Queue queue, PrintWriter out) {
        context.createProducer().send(queue, END);
        try (JMSConsumer consumer = context.createConsumer(queue)) {
            String text = consumer.receiveBody(String.class, RECEIVE_TIMEOUT_MILLIS);
            while (text != null && !text.equals(END)) {
                out.println(text);
                text = consumer.receiveBody(String.class, RECEIVE_TIMEOUT_MILLIS);
            }
        }
    }
}
