package io.reprise.broker.it.portable;

import io.reprise.broker.it.portable.app.ScenarioServlet;
import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;

/** Sends through a factory definition that was changed as docs/migrating.md describes. */
@JMSConnectionFactoryDefinition(
        name = "java:app/jms/factory",
        resourceAdapter = "broker-ear.ear#broker-rar.rar",
        properties = "connectionMode=managed")
@JMSDestinationDefinition(
        name = "java:/queue/parcels",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Letters")
@WebServlet("/send")
public class RepriseFactoryServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:app/jms/factory")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/queue/parcels")
    private Queue queue;

    @Override
    protected void run(String text, PrintWriter out) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(queue, text);
        }
    }
}
