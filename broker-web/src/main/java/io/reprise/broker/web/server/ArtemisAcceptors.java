package io.reprise.broker.web.server;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.artemis.GenericAcceptors;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jboss.msc.service.ServiceName;

/**
 * Finds the network acceptors of the Artemis in this server. It asks the running Artemis, because an acceptor that was removed from the
 * management model stays open until the next reload.
 */
public final class ArtemisAcceptors {
    private static final System.Logger LOG = SafeLogger.of(ArtemisAcceptors.class);

    private ArtemisAcceptors() {}

    /** Returns their management addresses, separated by commas, or {@code unknown} if Artemis's classes are not as expected. */
    public static String describe(GenericAcceptors generic) {
        try {
            return read(generic);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read Artemis's acceptors", e);
            return "unknown";
        }
    }

    static String read(GenericAcceptors generic) throws ReflectiveOperationException {
        Set<String> addresses = new TreeSet<>();
        for (ServiceName name : ServerServices.names()) {
            if (name.getSimpleName().equals("manager")
                    && name.getCanonicalName().matches(".*activemq.*[.]jms[.]manager")) {
                collect(name.getParent().getParent(), generic, addresses);
            }
        }
        return String.join(",", addresses);
    }

    private static void collect(ServiceName service, GenericAcceptors generic, Set<String> addresses)
            throws ReflectiveOperationException {
        Object value = ServerServices.find(service.getCanonicalName());
        if (value == null) {
            return;
        }
        Object server = value.getClass().getName().startsWith("org.wildfly.") ? get(value, "getDelegate") : value;
        for (Object acceptor : (Collection<?>) get(get(server, "getConfiguration"), "getAcceptorConfigurations")) {
            if (!get(acceptor, "getFactoryClassName").toString().endsWith("InVMAcceptorFactory")) {
                boolean http = ((Map<?, ?>) get(acceptor, "getParams")).containsKey("httpUpgradeEnabled");
                String name = get(acceptor, "getName").toString();
                String specific = http ? "http-acceptor" : "remote-acceptor";
                String type = generic.contains(service.getSimpleName(), name) ? "acceptor" : specific;
                addresses.add(
                        "/subsystem=messaging-activemq/server=" + service.getSimpleName() + "/" + type + "=" + name);
            }
        }
    }

    private static Object get(Object owner, String getter) throws ReflectiveOperationException {
        Method method = owner.getClass().getMethod(getter);
        method.trySetAccessible();
        return method.invoke(owner);
    }
}
