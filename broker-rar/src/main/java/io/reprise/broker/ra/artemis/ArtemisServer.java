package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.artemis.ArtemisSnapshot.Destination;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Reads WildFly's messaging subsystem through JMX, so that the adapter links against no WildFly or Artemis class. Results are empty
 * outside WildFly and while its management model cannot be read. A call can take milliseconds. Thread-safe.
 */
public final class ArtemisServer {
    private static final Logger LOG = SafeLogger.of(ArtemisServer.class);
    private static final String SERVER = "";
    private static final String[] DEPLOYMENTS = {"deployment=*,", "deployment=*,subdeployment=*,"};

    /** The names that the Reprise scripts give to Artemis's factories, and those for remote clients. */
    private static final List<String> INTENTIONAL_FACTORIES =
            List.of("ArtemisXA", "ArtemisConnectionFactory", "reprise-bridge/", "jboss/exported/");

    private ArtemisServer() {}

    /** Whether the server or a deployment declares this queue. The name has no prefix. */
    public static boolean hasQueue(String name) {
        return everywhere("server=*,jms-queue")
                .anyMatch(queue -> destinationName(queue, "jms-queue").equals(name));
    }

    public static ArtemisSnapshot snapshot() {
        Set<String> bridged = resources("jms-bridge", SERVER)
                .filter(bridge -> Boolean.TRUE.equals(attribute(bridge, "started")))
                .filter(bridge -> !Boolean.TRUE.equals(attribute(bridge, "paused")))
                .map(bridge -> relative(String.valueOf(attribute(bridge, "sourceDestination"))))
                .collect(Collectors.toSet());
        return new ArtemisSnapshot(
                destinations("jms-queue", bridged),
                destinations("jms-topic", bridged),
                serverFactories(),
                resources("server=*,pooled-connection-factory", DEPLOYMENTS)
                        .map(factory -> key(factory, "deployment"))
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static List<String> serverFactories() {
        return Stream.of("server=*,pooled-connection-factory", "server=*,connection-factory")
                .flatMap(type -> resources(type, SERVER))
                .flatMap(ArtemisServer::entries)
                .filter(name -> INTENTIONAL_FACTORIES.stream().noneMatch(relative(name)::startsWith))
                .sorted()
                .toList();
    }

    private static Map<String, Destination> destinations(String type, Set<String> bridged) {
        Map<String, Destination> found = new HashMap<>();
        String external = "external-" + type;
        everywhere(external)
                .forEach(resource -> found.put(
                        destinationName(resource, external), new Destination(true, 0, isAmong(resource, bridged))));
        everywhere("server=*," + type).forEach(resource -> {
            long messages = type.equals("jms-queue") && attribute(resource, "messageCount") instanceof Number count
                    ? count.longValue()
                    : 0;
            found.put(destinationName(resource, type), new Destination(false, messages, isAmong(resource, bridged)));
        });
        return found;
    }

    private static boolean isAmong(ObjectName resource, Set<String> jndiNames) {
        return !jndiNames.isEmpty()
                && entries(resource).map(ArtemisServer::relative).anyMatch(jndiNames::contains);
    }

    private static Stream<String> entries(ObjectName resource) {
        return attribute(resource, "entries") instanceof String[] names ? Stream.of(names) : Stream.empty();
    }

    /** WildFly treats {@code java:/a}, {@code /a} and {@code a} as one name. */
    private static String relative(String jndiName) {
        return jndiName.replaceFirst("^(java:)?/?", "");
    }

    private static String destinationName(ObjectName resource, String type) {
        return ArtemisNames.withoutPrefix(key(resource, type));
    }

    private static @Nullable Object attribute(ObjectName resource, String name) {
        try {
            return ManagementFactory.getPlatformMBeanServer().getAttribute(resource, name);
        } catch (JMException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot read " + name + " of " + resource, e);
            return null;
        }
    }

    private static Stream<ObjectName> everywhere(String type) {
        return Stream.concat(resources(type, SERVER), resources(type, DEPLOYMENTS));
    }

    private static String key(ObjectName resource, String key) {
        String value = resource.getKeyProperty(key);
        return value.startsWith("\"") ? ObjectName.unquote(value) : value;
    }

    /** Each pattern lists all keys; with an open-ended one WildFly would walk its whole model. */
    private static Stream<ObjectName> resources(String type, String... scopes) {
        return Stream.of(scopes)
                .flatMap(scope -> query("jboss.as:" + scope + "subsystem=messaging-activemq," + type + "=*"));
    }

    private static Stream<ObjectName> query(String pattern) {
        try {
            return ManagementFactory.getPlatformMBeanServer().queryNames(new ObjectName(pattern), null).stream();
        } catch (JMException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot query " + pattern, e);
            return Stream.empty();
        }
    }
}
