package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Exchanges {@link Commands} with {@link CommandBean}, through the factory that the parameter names. */
@JMSDestinationDefinition(
        name = CommandServlet.COMMANDS,
        interfaceName = "jakarta.jms.Queue",
        destinationName = "commands")
@JMSDestinationDefinition(
        name = CommandServlet.REPLIES,
        interfaceName = "jakarta.jms.Queue",
        destinationName = "commandReplies")
@JMSDestinationDefinition(
        name = CommandServlet.EVENTS,
        interfaceName = "jakarta.jms.Topic",
        destinationName = "commandEvents")
@WebServlet("/converse")
public class CommandServlet extends ScenarioServlet {
    static final String COMMANDS = "java:jboss/exported/jms/commands";
    static final String REPLIES = "java:jboss/exported/jms/commandReplies";
    static final String EVENTS = "java:jboss/exported/jms/commandEvents";
    private static final long serialVersionUID = 1L;

    @Resource(lookup = COMMANDS)
    private Queue commands;

    @Resource(lookup = REPLIES)
    private Queue queue;

    @Resource(lookup = EVENTS)
    private Topic topic;

    @Override
    @SuppressWarnings("BanJNDI")
    protected void run(String factoryName, PrintWriter out) throws JMSException, NamingException {
        ConnectionFactory factory = InitialContext.doLookup(factoryName);
        try (Connection connection = factory.createConnection()) {
            connection.start();
            new Commands(connection.createSession(), queue, topic)
                    .converse(commands)
                    .forEach(out::println);
        }
    }
}
