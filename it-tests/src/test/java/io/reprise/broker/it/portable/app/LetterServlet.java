package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.transaction.UserTransaction;
import java.io.PrintWriter;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends through the additional factories of the server's configuration, to beans that name an adapter or a remote Artemis. */
@JMSDestinationDefinition(
        name = "java:app/queue/letters",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Mail",
        resourceAdapter = "activemq-ra")
@JMSDestinationDefinition(name = "java:app/queue/cards", interfaceName = "jakarta.jms.Queue")
@JMSDestinationDefinition(name = "java:app/queue/orders", interfaceName = "jakarta.jms.Queue")
@JMSDestinationDefinition(name = "java:app/queue/unread", interfaceName = "jakarta.jms.Queue")
@WebServlet("/send")
public class LetterServlet extends ScenarioServlet {
    public static final String REMOTE_USER = "remote";
    public static final String REMOTE_PASSWORD = "remote-Password-1";
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/jms/OrdersXA")
    private ConnectionFactory pooled;

    @Resource
    private UserTransaction transaction;

    @Override
    protected void run(String text, PrintWriter out) throws Exception {
        send(lookUp("java:/jms/OrdersFactory"), "letters", text + " letter");
        send(lookUp("java:jboss/OrdersFactory"), "cards", text + " card");
        send(lookUp("java:/jms/OwnName"), "orders", text + " order");
        send(pooled, "unread", text);

        transaction.begin();
        send(pooled, "letters", text + " rolled back");
        send(lookUp("java:/jms/OrdersNoTx"), "letters", text + " not enlisted");
        transaction.rollback();
        transaction.begin();
        send(pooled, "letters", text + " committed");
        transaction.commit();

        ConnectionFactory remote = lookUp("java:/jms/FarFactory");
        try (JMSContext context = remote.createContext(REMOTE_USER, REMOTE_PASSWORD)) {
            for (String route : new String[] {"named", "unnamed", "lookup"}) {
                Queue queue = lookUp("java:/jms/far");
                context.createProducer().setProperty("route", route).send(queue, text + " far " + route);
            }
        }
    }

    private static void send(ConnectionFactory factory, String name, String text) throws NamingException {
        Queue queue = lookUp("java:app/queue/" + name);
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(queue, text);
        }
    }

    @SuppressWarnings({"BanJNDI", "TypeParameterUnusedInFormals"})
    private static <T> T lookUp(String name) throws NamingException {
        return InitialContext.doLookup(name);
    }
}
