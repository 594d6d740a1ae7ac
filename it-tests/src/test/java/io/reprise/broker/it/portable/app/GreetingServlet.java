package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;

/** Sends to a queue and a topic that annotations define. */
@JMSDestinationDefinition(
        name = "java:/queue/greetings",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Greetings")
@JMSDestinationDefinition(name = "java:app/topic/news", interfaceName = "jakarta.jms.Topic")
@WebServlet("/greet")
public class GreetingServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    private JMSContext context;

    @Resource(lookup = "java:/queue/greetings")
    private Queue queue;

    @Resource(lookup = "java:app/topic/news")
    private Topic topic;

    @Override
    protected void run(String text, PrintWriter out) {
        context.createProducer().send(queue, text).send(topic, text);
    }
}
