package io.reprise.broker.it.setup;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** An Artemis client on WildFly's {@code jboss-client.jar}. Arguments: URL, user, password, number of messages. */
public final class RemoteSender {
    private RemoteSender() {}

    @SuppressWarnings("BanJNDI")
    public static void main(String[] arguments) throws NamingException {
        Properties environment = new Properties();
        environment.setProperty(
                Context.INITIAL_CONTEXT_FACTORY, "org.wildfly.naming.client.WildFlyInitialContextFactory");
        environment.setProperty(Context.PROVIDER_URL, arguments[0]);
        environment.setProperty(Context.SECURITY_PRINCIPAL, arguments[1]);
        environment.setProperty(Context.SECURITY_CREDENTIALS, arguments[2]);
        Context names = new InitialContext(environment);
        var factory = (ConnectionFactory) names.lookup("jms/RemoteConnectionFactory");
        var queue = (Queue) names.lookup("jms/orders");
        try (JMSContext context = factory.createContext(arguments[1], arguments[2], JMSContext.SESSION_TRANSACTED)) {
            for (int i = 0; i < Integer.parseInt(arguments[3]); i++) {
                context.createProducer().send(queue, Integer.toString(i));
            }
            context.commit();
        }
        System.exit(0);
    }
}
