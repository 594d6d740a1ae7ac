package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSProducer;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;

/** Sends to the beans that fail. The text starts with the name of a scenario and a colon. */
@JMSDestinationDefinition(
        name = "java:/failing/plain",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "failing.plain")
@JMSDestinationDefinition(
        name = "java:/failing/naming",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "failing.naming")
@JMSDestinationDefinition(name = "java:/failing/crash", interfaceName = "jakarta.jms.Queue", destinationName = "crash")
@WebServlet("/run")
public class FailingServlet extends ScenarioServlet {
    public static final int BAD_MESSAGES = 100;
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/ConnectionFactory")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/failing/plain")
    private Queue plain;

    @Resource(lookup = "java:/failing/naming")
    private Queue naming;

    @Resource(lookup = "java:/failing/crash")
    private Queue crash;

    @Override
    protected void run(String text, PrintWriter out) {
        String scenario = text.substring(0, text.indexOf(':'));
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSProducer producer = context.createProducer().setProperty("kind", scenario);
            switch (scenario) {
                case "plain" -> sendBacklog(producer, plain, text);
                case "naming" -> sendBacklog(producer, naming, text);
                case "crash" ->
                    producer.setProperty("process", ProcessHandle.current().pid())
                            .send(crash, text);
                default -> producer.send(naming, text);
            }
            context.commit();
        }
    }

    private static void sendBacklog(JMSProducer producer, Queue queue, String text) {
        for (int i = 0; i < BAD_MESSAGES; i++) {
            producer.send(queue, text + "bad " + i);
        }
        producer.send(queue, text + "good");
    }
}
