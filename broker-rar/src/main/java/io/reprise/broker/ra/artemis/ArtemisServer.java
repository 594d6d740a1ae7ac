package io.reprise.broker.ra.artemis;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Reads WildFly's messaging subsystem through JMX, so that the adapter links against no WildFly or Artemis class. Results are empty
 * outside WildFly and while its management model cannot be read. A call can take milliseconds. Thread-safe.
 */
public final class ArtemisServer {
    private static final Logger LOG = System.getLogger(ArtemisServer.class.getName());
    private static final List<String> SCOPES = List.of("", "deployment=*,", "deployment=*,subdeployment=*,");

    private final Supplier<MBeanServer> mbeans;

    public ArtemisServer(Supplier<MBeanServer> mbeans) {
        this.mbeans = mbeans;
    }

    /** Returns the subsystem of the server in this JVM. */
    public static ArtemisServer local() {
        return new ArtemisServer(ManagementFactory::getPlatformMBeanServer);
    }

    /** Whether the server or a deployment declares this queue. The name has no prefix. */
    public boolean hasQueue(String name) {
        return destinations("jms-queue", name).findAny().isPresent();
    }

    /** Whether the server or a deployment declares this topic. The name has no prefix. */
    public boolean hasTopic(String name) {
        return destinations("jms-topic", name).findAny().isPresent();
    }

    private Stream<ObjectName> destinations(String type, String name) {
        return resources("server=*," + type)
                .filter(resource -> ArtemisNames.withoutPrefix(key(resource, type)).equals(name));
    }

    private static String key(ObjectName resource, String key) {
        String value = resource.getKeyProperty(key);
        return value.startsWith("\"") ? ObjectName.unquote(value) : value;
    }

    /** Each pattern lists all keys; with an open-ended one WildFly would walk its whole model. */
    private Stream<ObjectName> resources(String type) {
        return SCOPES.stream().flatMap(scope -> query("jboss.as:" + scope + "subsystem=messaging-activemq," + type + "=*"));
    }

    private Stream<ObjectName> query(String pattern) {
        try {
            return mbeans.get().queryNames(new ObjectName(pattern), null).stream();
        } catch (JMException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot query " + pattern, e);
            return Stream.empty();
        }
    }
}
