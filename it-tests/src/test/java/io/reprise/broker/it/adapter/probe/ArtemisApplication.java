package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;

/** An application with its own Artemis destinations and connection factory. {@code ?do=} names the queue to send to. */
@WebServlet("/send")
@JMSConnectionFactoryDefinition(name = "java:app/jms/Own", properties = "connectors=in-vm")
@JMSDestinationDefinition(name = "java:app/jms/Work", interfaceName = "jakarta.jms.Queue", destinationName = "work")
@JMSDestinationDefinition(name = "java:app/jms/Failed", interfaceName = "jakarta.jms.Queue", destinationName = "failed")
@JMSDestinationDefinition(name = "java:app/jms/Spare", interfaceName = "jakarta.jms.Queue", destinationName = "spare")
@JMSDestinationDefinition(name = "java:app/jms/News", interfaceName = "jakarta.jms.Topic")
public class ArtemisApplication extends CommandServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:app/jms/Own")
    private transient ConnectionFactory artemis;

    @Resource(lookup = "java:app/jms/News")
    private transient Topic news;

    @Override
    String run(String name, HttpServletRequest request) {
        try (JMSContext context = (request.getParameter("artemis") == null ? factory : artemis).createContext()) {
            context.createProducer().send(name.equals("news") ? news : context.createQueue(name), name);
            return "sent";
        }
    }
}
