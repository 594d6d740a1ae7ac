package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.artemis.ArtemisSnapshot.Destination;
import io.reprise.broker.ra.server.ServerController;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Reads WildFly's messaging subsystem through JMX, so that the adapter links against no WildFly or Artemis class. Results are empty
 * outside WildFly and while its management model cannot be read. The model is read again only after a change. Thread-safe.
 */
public final class ArtemisServer {
    private static final Logger LOG = SafeLogger.of(ArtemisServer.class);
    private static final String SERVER = "";
    private static final String[] DEPLOYMENTS = {"deployment=*,", "deployment=*,subdeployment=*,"};

    /** The names that the Reprise scripts give to Artemis's factories, and those for remote clients. */
    private static final List<String> INTENTIONAL_FACTORIES =
            List.of("ArtemisXA", "ArtemisConnectionFactory", "Artemis/", "reprise-bridge/", "jboss/exported/");

    private final Optional<RunningArtemis> running = RunningArtemis.find();
    private final CachedRead<Model> model = new CachedRead<>();

    /** One version of the management model, and its snapshot for the bridges that ran last, without message counts. */
    private record Model(List<ObjectName> bridges, Map<Set<String>, ArtemisSnapshot> byBridged) {}

    public synchronized ArtemisSnapshot snapshot() {
        Model current = model.get(
                ServerController.modelVersion(),
                () -> new Model(resources("jms-bridge", SERVER).toList(), new HashMap<>()));
        Set<String> bridged = sourcesOfRunning(current.bridges());
        current.byBridged().keySet().retainAll(Set.of(bridged));
        return current.byBridged().computeIfAbsent(bridged, ArtemisServer::read).withMessages(messageCounts());
    }

    private Map<String, Long> messageCounts() {
        try {
            return running.map(RunningArtemis::messageCounts).orElse(Map.of());
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot count the messages in Artemis", e);
            return Map.of();
        }
    }

    private static Set<String> sourcesOfRunning(List<ObjectName> bridges) {
        return bridges.stream()
                .filter(bridge -> Boolean.TRUE.equals(attribute(bridge, "started")))
                .filter(bridge -> !Boolean.TRUE.equals(attribute(bridge, "paused")))
                .map(bridge -> relative(String.valueOf(attribute(bridge, "sourceDestination"))))
                .collect(Collectors.toSet());
    }

    private static ArtemisSnapshot read(Set<String> bridged) {
        Map<String, Destination> queues = destinations("jms-queue", bridged);
        Map<String, Destination> topics = destinations("jms-topic", bridged);
        Set<String> remote = remoteConnectors();
        return new ArtemisSnapshot(
                queues,
                topics,
                serverFactories(remote),
                resources("server=*,pooled-connection-factory", DEPLOYMENTS)
                        .filter(factory -> reachesThisServer(factory, remote))
                        .map(factory -> key(factory, "deployment"))
                        .distinct()
                        .filter(deployment -> !isFullyBridged(deployment, queues, topics))
                        .sorted()
                        .toList(),
                ArtemisNames.isReplaceMode());
    }

    private static List<String> serverFactories(Set<String> remoteConnectors) {
        return Stream.of("server=*,pooled-connection-factory", "server=*,connection-factory")
                .flatMap(type -> resources(type, SERVER))
                .filter(factory -> reachesThisServer(factory, remoteConnectors))
                .flatMap(ArtemisServer::entries)
                .filter(name -> INTENTIONAL_FACTORIES.stream().noneMatch(relative(name)::startsWith))
                .sorted()
                .toList();
    }

    /** Returns the connectors whose socket binding is an outbound one. */
    private static Set<String> remoteConnectors() {
        String bindings = "remote-destination-outbound-socket-binding";
        Set<String> outbound = query("jboss.as:socket-binding-group=*," + bindings + "=*")
                .map(binding -> key(binding, bindings))
                .collect(Collectors.toSet());
        return Stream.of("http-connector", "remote-connector")
                .flatMap(type -> resources("server=*," + type, SERVER)
                        .filter(connector -> outbound.contains(attribute(connector, "socketBinding")))
                        .map(connector -> key(connector, type)))
                .collect(Collectors.toSet());
    }

    private static boolean reachesThisServer(ObjectName factory, Set<String> remoteConnectors) {
        return !(attribute(factory, "connectors") instanceof String[] connectors
                && connectors.length > 0
                && remoteConnectors.containsAll(List.of(connectors)));
    }

    /** Whether the deployment declares destinations, and all of them are bridged. */
    private static boolean isFullyBridged(
            String deployment, Map<String, Destination> queues, Map<String, Destination> topics) {
        List<Destination> declared = Stream.concat(
                        declaredBy(deployment, "jms-queue").map(queues::get),
                        declaredBy(deployment, "jms-topic").map(topics::get))
                .filter(Objects::nonNull)
                .toList();
        return !declared.isEmpty() && declared.stream().allMatch(Destination::bridged);
    }

    private static Stream<String> declaredBy(String deployment, String type) {
        return resources("server=*," + type, DEPLOYMENTS)
                .filter(resource -> key(resource, "deployment").equals(deployment))
                .map(resource -> destinationName(resource, type));
    }

    private static Map<String, Destination> destinations(String type, Set<String> bridged) {
        Map<String, Destination> found = new HashMap<>();
        String external = "external-" + type;
        everywhere(external)
                .forEach(resource -> found.put(
                        destinationName(resource, external), new Destination(true, 0, isAmong(resource, bridged))));
        everywhere("server=*," + type).forEach(resource -> {
            // reprise-bridge.cli reaches a queue in java:app through an external queue of the same name.
            found.merge(
                    destinationName(resource, type),
                    new Destination(false, 0, isAmong(resource, bridged)),
                    (other, local) -> new Destination(false, 0, other.bridged() || local.bridged()));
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
