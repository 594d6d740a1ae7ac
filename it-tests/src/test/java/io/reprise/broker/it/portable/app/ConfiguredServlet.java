package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Uses the destinations of {@code configured-jms.xml}. The text starts with the name of a scenario and a colon. */
@JMSDestinationDefinition(
        name = "java:/cfg/picky",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "cfg.picky",
        properties = "selector=JMSPriority > 6")
@JMSDestinationDefinition(name = "java:/cfg/unnamed", interfaceName = "jakarta.jms.Queue")
@WebServlet("/run")
public class ConfiguredServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/ConnectionFactory")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/cfg/news")
    private Topic news;

    @Resource(lookup = "java:/cfg/unnamed")
    private Queue unnamed;

    @Override
    protected void run(String text, PrintWriter out) throws Exception {
        String scenario = text.substring(0, text.indexOf(':'));
        try (JMSContext context = factory.createContext()) {
            Destination destination = switch (scenario) {
                case "news" -> news;
                case "unnamed" -> unnamed;
                default -> context.createQueue("cfg." + scenario);
            };
            switch (scenario) {
                case "picky" -> {
                    sendRoutineAndUrgent(context, destination);
                    out.println(drain(context, scenario, 1));
                }
                case "source" -> {
                    sendRoutineAndUrgent(context, destination);
                    List.of("source", "copy", "urgent")
                            .forEach(queue -> out.println(queue + " " + drain(context, queue, 1)));
                }
                case "latest" -> {
                    List.of("a1", "b1", "a2")
                            .forEach(value -> context.createProducer()
                                    .setProperty("_AMQ_LVQ_NAME", value.substring(0, 1))
                                    .send(destination, value));
                    out.println(new TreeSet<>(drain(context, scenario, 2)));
                }
                case "full" -> out.println(fill(context, destination));
                case "unnamed" -> out.println(compareDestination(context, destination));
                case "brief" -> expire(context, destination, text);
                default -> context.createProducer().send(destination, text);
            }
        }
    }

    private static void sendRoutineAndUrgent(JMSContext context, Destination destination) {
        context.createProducer().send(destination, "routine").setPriority(8).send(destination, "urgent");
    }

    /** Receives the expected number of texts, and any that are left after them. */
    private static List<String> drain(JMSContext context, String queue, int expected) {
        List<String> texts = new ArrayList<>();
        try (JMSConsumer consumer = context.createConsumer(context.createQueue("cfg." + queue))) {
            for (int i = 0; i < expected; i++) {
                texts.add(consumer.receiveBody(String.class, RECEIVE_TIMEOUT_MILLIS));
            }
            Optional.ofNullable(consumer.receiveBodyNoWait(String.class)).ifPresent(texts::add);
        }
        return texts;
    }

    private static String fill(JMSContext context, Destination destination) {
        for (int sent = 0; sent < 30; sent++) {
            try {
                context.createProducer().send(destination, new byte[1_000]);
            } catch (JMSRuntimeException e) {
                return sent > 5 ? "refused when full" : "refused after " + sent + ": " + e;
            }
        }
        return "never refused";
    }

    private String compareDestination(JMSContext context, Destination declared) throws JMSException {
        context.createProducer().send(declared, "");
        try (JMSConsumer consumer = context.createConsumer(declared)) {
            Destination received = consumer.receive(RECEIVE_TIMEOUT_MILLIS).getJMSDestination();
            return List.of(
                            received.equals(declared),
                            new HashSet<>(List.of(declared)).contains(received),
                            received.equals(news))
                    .toString();
        }
    }

    /** Artemis looks for expired messages only every 30 seconds, or when it would deliver one. */
    private static void expire(JMSContext context, Destination destination, String text) {
        context.createProducer().setDeliveryDelay(200).send(destination, text);
        try (JMSConsumer consumer = context.createConsumer(destination)) {
            long deadline = System.currentTimeMillis() + RECEIVE_TIMEOUT_MILLIS;
            while (Received.all().stream().noneMatch(received -> received.startsWith(text))
                    && System.currentTimeMillis() < deadline) {
                if (consumer.receive(50) != null) {
                    Received.add(text + " delivered");
                }
            }
        }
    }
}
