package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.ra.artemis.ArtemisSnapshot.Destination;
import io.reprise.broker.ra.server.ManagementResource;
import io.reprise.broker.ra.server.ServerController;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the messaging subsystem from WildFly's management model, and again only after a change. While the model cannot be read, the last
 * result stands, which is empty at first. Thread-safe.
 */
public final class ArtemisServer {
    private static final Logger LOG = SafeLogger.of(ArtemisServer.class);
    private static final String SUBSYSTEM = "subsystem=messaging-activemq/";

    /** The names that the Reprise scripts give to Artemis's factories, and those for remote clients. */
    private static final List<String> INTENTIONAL_FACTORIES =
            List.of("ArtemisXA", "ArtemisConnectionFactory", "Artemis/", "reprise-bridge/", "jboss/exported/");

    private final Optional<RunningArtemis> running = RunningArtemis.find();
    private final CachedRead<Model> model = new CachedRead<>();
    private boolean warned;
    private ArtemisSnapshot last =
            new ArtemisSnapshot(Map.of(), Map.of(), List.of(), List.of(), ArtemisNames.isReplaceMode());

    /** One version of the management model, and its snapshot for the bridges that ran last, without message counts. */
    private record Model(List<ManagementResource> bridges, Map<Set<String>, ArtemisSnapshot> byBridged) {}

    public synchronized ArtemisSnapshot snapshot() {
        try {
            last = current();
            warned = false;
        } catch (IllegalStateException e) {
            boolean warn = !warned && ServerController.isCertainlyRunning();
            warned |= warn;
            LOG.log(warn ? Level.WARNING : Level.DEBUG, "Cannot read the messaging subsystem: " + e.getMessage());
        }
        return last.withMessages(messageCounts());
    }

    private ArtemisSnapshot current() {
        Model current = model.get(
                ServerController.modelVersion(),
                () -> new Model(configured("jms-bridge").toList(), new HashMap<>()));
        Set<String> bridged = sourcesOfRunning(current.bridges());
        current.byBridged().keySet().retainAll(Set.of(bridged));
        return current.byBridged().computeIfAbsent(bridged, ArtemisServer::read);
    }

    private Map<String, Long> messageCounts() {
        try {
            return running.map(RunningArtemis::messageCounts).orElse(Map.of());
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot count the messages in Artemis", e);
            return Map.of();
        }
    }

    private static Set<String> sourcesOfRunning(List<ManagementResource> bridges) {
        return bridges.stream()
                .filter(ArtemisServer::isRunning)
                .map(bridge -> relative(bridge.text("source-destination")))
                .collect(Collectors.toSet());
    }

    /** A bridge whose service has not started cannot be asked. */
    private static boolean isRunning(ManagementResource bridge) {
        try {
            return bridge.isTrue("started") && !bridge.isTrue("paused");
        } catch (IllegalStateException e) {
            LOG.log(Level.DEBUG, "Cannot read the state of the bridge " + bridge.name(), e);
            return false;
        }
    }

    private static ArtemisSnapshot read(Set<String> bridged) {
        Map<String, Destination> queues = destinations("jms-queue", bridged);
        Map<String, Destination> topics = destinations("jms-topic", bridged);
        Set<String> elsewhere = connectorsToOtherBrokers();
        return new ArtemisSnapshot(
                queues,
                topics,
                serverFactories(elsewhere),
                deployed("server=*/pooled-connection-factory")
                        .filter(factory -> reachesEmbeddedArtemis(factory, elsewhere))
                        .map(ManagementResource::deployment)
                        .distinct()
                        .filter(deployment -> !isFullyBridged(deployment, queues, topics))
                        .sorted()
                        .toList(),
                ArtemisNames.isReplaceMode());
    }

    private static List<String> serverFactories(Set<String> elsewhere) {
        return Stream.of("server=*/pooled-connection-factory", "server=*/connection-factory")
                .flatMap(type -> configured(type))
                .filter(factory -> reachesEmbeddedArtemis(factory, elsewhere))
                .flatMap(ArtemisServer::entries)
                .filter(name -> INTENTIONAL_FACTORIES.stream().noneMatch(relative(name)::startsWith))
                .sorted()
                .toList();
    }

    /** In replace mode, Reprise answers an HTTP connector whose acceptor the setup has removed. */
    private static Set<String> connectorsToOtherBrokers() {
        Set<String> acceptors = names("http-acceptor").collect(Collectors.toSet());
        Stream<String> toReprise = configured("server=*/http-connector")
                .filter(connector -> !acceptors.contains(connector.text("endpoint")))
                .map(ManagementResource::name);
        return Stream.concat(remoteConnectors().stream(), toReprise).collect(Collectors.toSet());
    }

    /** Returns false while the model cannot be read. */
    public static boolean hasGenericAcceptor(String server, String name) {
        try {
            return configured("server=" + server + "/acceptor")
                    .anyMatch(acceptor -> acceptor.name().equals(name));
        } catch (IllegalStateException unreadable) {
            return false;
        }
    }

    private static Stream<String> names(String type) {
        return configured("server=*/" + type).map(ManagementResource::name);
    }

    /** Returns the connectors whose socket binding is an outbound one. */
    private static Set<String> remoteConnectors() {
        Set<String> outbound = ManagementResource.ROOT
                .find("socket-binding-group=*/remote-destination-outbound-socket-binding=*")
                .map(ManagementResource::name)
                .collect(Collectors.toSet());
        return Stream.of("http-connector", "remote-connector")
                .flatMap(type -> configured("server=*/" + type)
                        .filter(connector -> outbound.contains(connector.text("socket-binding")))
                        .map(ManagementResource::name))
                .collect(Collectors.toSet());
    }

    private static boolean reachesEmbeddedArtemis(ManagementResource factory, Set<String> elsewhere) {
        List<String> connectors = factory.texts("connectors");
        if (!connectors.isEmpty()) {
            return !elsewhere.containsAll(connectors);
        }
        Set<String> all = Stream.of("in-vm-connector", "http-connector", "remote-connector", "connector")
                .flatMap(ArtemisServer::names)
                .collect(Collectors.toSet());
        return ArtemisConfiguration.defaultConnector(all)
                .filter(elsewhere::contains)
                .isEmpty();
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

    /** Reads the names of the queues that a deployment declares. Throws if the model cannot be read. */
    public static Stream<String> queuesDeclaredBy(String deployment) {
        return declaredBy(deployment, "jms-queue");
    }

    private static Stream<String> declaredBy(String deployment, String type) {
        return deployed("server=*/" + type)
                .filter(resource -> resource.deployment().equals(deployment))
                .map(ArtemisServer::destinationName);
    }

    private static Map<String, Destination> destinations(String type, Set<String> bridged) {
        Map<String, Destination> found = new HashMap<>();
        String external = "external-" + type;
        everywhere(external)
                .forEach(resource ->
                        found.put(destinationName(resource), new Destination(true, 0, isAmong(resource, bridged))));
        everywhere("server=*/" + type).forEach(resource -> {
            // reprise-bridge.cli reaches a queue in java:app through an external queue of the same name.
            found.merge(
                    destinationName(resource),
                    new Destination(false, 0, isAmong(resource, bridged)),
                    (other, local) -> new Destination(false, 0, other.bridged() || local.bridged()));
        });
        return found;
    }

    private static boolean isAmong(ManagementResource resource, Set<String> jndiNames) {
        return !jndiNames.isEmpty()
                && entries(resource).map(ArtemisServer::relative).anyMatch(jndiNames::contains);
    }

    private static Stream<String> entries(ManagementResource resource) {
        return resource.texts("entries").stream();
    }

    /** WildFly treats {@code java:/a}, {@code /a} and {@code a} as one name. */
    private static String relative(String jndiName) {
        return jndiName.replaceFirst("^(java:)?/?", "");
    }

    private static String destinationName(ManagementResource resource) {
        return ArtemisNames.withoutPrefix(resource.name());
    }

    private static Stream<ManagementResource> everywhere(String type) {
        return Stream.concat(configured(type), deployed(type));
    }

    private static Stream<ManagementResource> configured(String type) {
        return ManagementResource.ROOT.find(SUBSYSTEM + type + "=*");
    }

    private static Stream<ManagementResource> deployed(String type) {
        return ManagementResource.findInDeployments(SUBSYSTEM + type + "=*");
    }
}
