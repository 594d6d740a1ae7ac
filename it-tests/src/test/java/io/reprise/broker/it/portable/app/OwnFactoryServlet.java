package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;

/** Sends through a connection factory that the application defines. */
@JMSConnectionFactoryDefinition(name = "java:app/jms/factory", properties = "connectors=in-vm")
@JMSDestinationDefinition(
        name = "java:/queue/parcels",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Parcels")
@WebServlet("/send")
public class OwnFactoryServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:app/jms/factory")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/queue/parcels")
    private Queue parcels;

    @Override
    protected void run(String text, PrintWriter out) {
        try (JMSContext context = factory.createContext()) {
            for (String parcel : text.split(",", -1)) {
                context.createProducer().send(parcels, parcel);
            }
        }
    }
}
