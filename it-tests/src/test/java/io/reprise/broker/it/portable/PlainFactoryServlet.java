package io.reprise.broker.it.portable;

import io.reprise.broker.it.portable.app.ScenarioServlet;
import io.reprise.broker.it.setup.Installation;
import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;
import java.util.List;

/** Sends through the two forms of docs/migrating.md that do not name Reprise: a definition without connectors, and a reference. */
@JMSConnectionFactoryDefinition(name = "java:app/jms/plain", user = Installation.USER, password = Installation.PASSWORD)
@Resource(name = "java:app/jms/factory", type = ConnectionFactory.class, lookup = "java:/JmsXA")
@JMSDestinationDefinition(
        name = "java:/queue/postcards",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Postcards")
@WebServlet("/send")
public class PlainFactoryServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:app/jms/plain")
    private ConnectionFactory plain;

    @Resource(lookup = "java:app/jms/factory")
    private ConnectionFactory reference;

    @Resource(lookup = "java:/queue/postcards")
    private Queue queue;

    @Override
    protected void run(String text, PrintWriter out) {
        for (ConnectionFactory factory : List.of(plain, reference)) {
            try (JMSContext context = factory.createContext()) {
                context.createProducer().send(queue, text);
            }
        }
    }
}
