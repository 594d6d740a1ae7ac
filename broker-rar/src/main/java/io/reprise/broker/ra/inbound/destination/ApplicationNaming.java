package io.reprise.broker.ra.inbound.destination;

import io.reprise.broker.model.logging.SafeLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;

/**
 * JNDI as one application sees it, from any thread. The application's own namespaces can be reached only during {@code
 * endpointActivation}, but a destination in them may be bound later, so their contexts are captured then.
 */
public final class ApplicationNaming implements DestinationResolver.Naming {
    private static final Logger LOG = SafeLogger.of(ApplicationNaming.class);

    private final DestinationResolver.Naming server;
    private final Map<String, Context> namespaces = new HashMap<>();

    public ApplicationNaming(DestinationResolver.Naming server) {
        this.server = server;
        List.of("java:app", "java:module", "java:comp").forEach(this::capture);
    }

    private void capture(String namespace) {
        try {
            if (server.lookup(namespace) instanceof Context context) {
                namespaces.put(namespace + "/", context);
            }
        } catch (NamingException e) {
            LOG.log(Level.DEBUG, "The application has no namespace {0}", namespace);
        }
    }

    @Override
    @SuppressWarnings("BanJNDI") // The names come from the deployment.
    public Object lookup(String name) throws NamingException {
        int start = name.indexOf('/') + 1;
        Context context = namespaces.get(name.substring(0, start));
        Object bound = context == null ? server.lookup(name) : context.lookup(name.substring(start));
        if (bound == null) {
            // WildFly binds the name of a @JMSDestinationDefinition before Artemis has created the destination.
            throw new NameNotFoundException(name);
        }
        return bound;
    }
}
