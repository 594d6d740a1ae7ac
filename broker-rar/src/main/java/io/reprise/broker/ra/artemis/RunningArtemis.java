package io.reprise.broker.ra.artemis;

import static io.reprise.broker.model.spi.artemis.ArtemisConfiguration.QUEUE_PREFIX;

import io.reprise.broker.model.spi.artemis.AddressSettings;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Divert;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Extra;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.JmsQueue;
import io.reprise.broker.ra.server.ServerObject;
import io.reprise.broker.ra.server.ServerServices;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the configuration of the Artemis servers in this WildFly from their services. The management model cannot be used: it is
 * empty while the server boots, and lacks a deployment's destinations while its beans start [WILDFLY.md 44]. Each part is read again
 * only when the server has replaced its objects. Thread-safe.
 */
final class RunningArtemis implements Supplier<Optional<List<ArtemisConfiguration>>> {
    /** The fields of Artemis's settings whose names do not follow from WildFly's attributes. */
    private static final Map<String, String> FIELDS = Map.of(
            "address-full-policy", "addressFullMessagePolicy",
            "last-value-queue", "defaultLastValueQueue",
            "send-to-dla-on-no-route", "sendToDLAOnNoRoute");

    private final ServerObject container;
    private final CachedRead<List<Services>> services = new CachedRead<>();
    private Optional<List<Destinations>> lastRead = Optional.empty();

    /** The service names of one server and its destinations, and what was last read from that server. */
    private record Services(
            ServerObject server,
            Map<String, ServerObject> queues,
            List<String> topics,
            CachedRead<Destinations> destinations,
            CachedRead<Map<String, Map<String, String>>> settings) {}

    /** The server's objects are listed by address, and diverts by name. */
    private record Destinations(
            List<JmsQueue> declaredQueues,
            Map<String, ServerObject> queues,
            Map<String, ServerObject> topics,
            Map<String, ServerObject> diverts) {}

    private RunningArtemis(ServerObject container) {
        this.container = container;
    }

    /** Returns empty outside WildFly. */
    static Optional<RunningArtemis> find() {
        try {
            return Optional.of(new RunningArtemis(new ServerObject(ServerServices.container())));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    /** Returns empty if there is no server, or while one starts or stops. Throws if Artemis's classes are not as expected. */
    @Override
    public synchronized Optional<List<ArtemisConfiguration>> get() {
        lastRead = Optional.empty();
        ServerObject names = container.call("getServiceNames");
        List<ArtemisConfiguration> servers = new ArrayList<>();
        List<Destinations> all = new ArrayList<>();
        for (Services each : services.get(names.values(), () -> servicesAmong(names))) {
            ServerObject server = startedServer(each.server());
            if (server == null) {
                return Optional.empty();
            }
            if (server.call("isActive").isTrue()) {
                Destinations destinations = destinations(server.call("getPostOffice"), each);
                all.add(destinations);
                servers.add(read(server, each, destinations));
                if (!server.call("isStarted").isTrue()) {
                    return Optional.empty();
                }
            }
        }
        lastRead = all.isEmpty() ? Optional.empty() : Optional.of(all);
        return servers.isEmpty() ? Optional.empty() : Optional.of(servers);
    }

    /** Returns which of the destinations of the last {@link #get} are paused now; empty if that read failed. */
    Optional<Set<String>> pausedAddresses() {
        Set<String> paused = new HashSet<>();
        BiConsumer<String, ServerObject> check = (address, destination) -> {
            if (destination.call("isPaused").isTrue()) {
                paused.add(address);
            }
        };
        return lastRead().map(servers -> {
            servers.forEach(server -> server.queues().forEach(check));
            servers.forEach(server -> server.topics().forEach(check));
            return paused;
        });
    }

    /** Returns the number of messages on each queue, by its name. */
    Map<String, Long> messageCounts() {
        Map<String, Long> counts = new HashMap<>();
        for (Destinations server : get().flatMap(read -> lastRead()).orElse(List.of())) {
            server.queues()
                    .forEach((address, queue) -> counts.merge(
                            ArtemisNames.withoutPrefix(address),
                            queue.call("getMessageCount").as(Long.class),
                            Long::sum));
        }
        return counts;
    }

    /** A call to one of these queues can wait for its monitor, so it must not hold this one. */
    private synchronized Optional<List<Destinations>> lastRead() {
        return lastRead;
    }

    /** A server's services are named SERVER.jms.manager, SERVER.jms.queue.NAME and SERVER.jms.topic.NAME. */
    private static List<Services> servicesAmong(ServerObject serviceNames) {
        List<ServerObject> names = serviceNames.elements().stream()
                .filter(name -> name.text().contains("activemq") && name.text().contains(".jms."))
                .toList();
        return names.stream()
                .filter(name -> name.text().endsWith(".jms.manager"))
                .sorted(Comparator.comparing(ServerObject::text))
                .map(manager -> manager.call("getParent"))
                .map(jms -> new Services(
                        jms.call("getParent"),
                        children(names, jms, "queue"),
                        List.copyOf(children(names, jms, "topic").keySet()),
                        new CachedRead<>(),
                        new CachedRead<>()))
                .toList();
    }

    /** Returns empty while a server starts or stops. */
    synchronized Optional<List<ServerObject>> activeServers() {
        ServerObject names = container.call("getServiceNames");
        List<ServerObject> active = new ArrayList<>();
        for (Services each : services.get(names.values(), () -> servicesAmong(names))) {
            ServerObject server = startedServer(each.server());
            if (server == null) {
                return Optional.empty();
            }
            if (server.call("isActive").isTrue()) {
                active.add(server);
            } else if (!server.call("getHAPolicy").call("isBackup").isTrue()) {
                return Optional.empty();
            }
        }
        return Optional.of(active);
    }

    private @Nullable ServerObject startedServer(ServerObject serviceName) {
        ServerObject service = container.call("getService", serviceName.as(Object.class));
        if (service.value() == null || !service.call("getState").text().equals("UP")) {
            return null;
        }
        ServerObject value = service.call("getValue");
        boolean wrapped = value.as(Object.class).getClass().getName().startsWith("org.wildfly.");
        ServerObject server = wrapped ? value.call("getDelegate") : value;
        return server.call("isStarted").isTrue() ? server : null;
    }

    /** Returns the service names of a server's queues or topics, by destination name. */
    private static Map<String, ServerObject> children(List<ServerObject> names, ServerObject jms, String kind) {
        String parent = jms.text() + "." + kind;
        Map<String, ServerObject> children = new TreeMap<>();
        names.stream()
                .filter(name -> name.text().startsWith(parent)
                        && name.call("getParent").text().equals(parent))
                .forEach(name -> children.put(
                        ArtemisNames.withoutPrefix(name.call("getSimpleName").text()), name));
        return children;
    }

    /** WildFly makes a queue of a {@code *-jms.xml} non-durable by default, so in a deployment that need not be anybody's choice. */
    private boolean isInDeployment(ServerObject serviceName) {
        ServerObject service = container.call("getService", serviceName.as(Object.class));
        ServerObject parent = service.value() == null ? service : service.call("getParent");
        return parent.value() == null || parent.call("getName").text().contains("jboss.deployment.");
    }

    private static ArtemisConfiguration read(ServerObject server, Services services, Destinations destinations) {
        return new ArtemisConfiguration(
                addressSettings(server.call("getAddressSettingsRepository"), services.settings()),
                destinations.declaredQueues(),
                services.topics(),
                destinations.diverts().entrySet().stream()
                        .map(each -> divert(each.getKey(), each.getValue()))
                        .toList(),
                extras(server));
    }

    private Destinations destinations(ServerObject postOffice, Services names) {
        Collection<?> bindings = postOffice.call("getAllBindings").values();
        Collection<?> addresses = postOffice
                .field("addressManager")
                .field("addressInfoMap")
                .as(Map.class)
                .values();
        List<Object> sources = new ArrayList<>(bindings);
        sources.addAll(addresses);
        return names.destinations()
                .get(sources, () -> destinations(new ServerObject(bindings), new ServerObject(addresses), names));
    }

    /** A queue is declared if it has a service, because Artemis keeps the queues of applications that were undeployed. */
    private Destinations destinations(ServerObject bindings, ServerObject addresses, Services names) {
        Destinations found = new Destinations(new ArrayList<>(), new HashMap<>(), new HashMap<>(), new TreeMap<>());
        for (ServerObject binding : bindings.elements()) {
            String type = binding.call("getType").text();
            String name = binding.call("getUniqueName").text();
            ServerObject service = names.queues().get(ArtemisNames.withoutPrefix(name));
            if (type.equals("DIVERT")) {
                found.diverts().put(name, binding.call("getDivert"));
            } else if (type.equals("LOCAL_QUEUE") && name.startsWith(QUEUE_PREFIX)) {
                ServerObject queue = binding.call("getQueue");
                // Also without a service, so that a pause outlasts a redeployment.
                found.queues().put(name, queue);
                if (service != null) {
                    boolean durable = queue.call("isDurable").isTrue() || isInDeployment(service);
                    found.declaredQueues()
                            .add(new JmsQueue(ArtemisNames.withoutPrefix(name), filter(binding), durable));
                }
            }
        }
        found.declaredQueues().sort(Comparator.comparing(JmsQueue::name));
        addresses
                .elements()
                .forEach(address -> found.topics().put(address.call("getName").text(), address));
        found.topics().keySet().removeIf(address -> !address.startsWith(ArtemisConfiguration.TOPIC_PREFIX));
        return found;
    }

    private static Divert divert(String name, ServerObject divert) {
        Object transformer = divert.call("getTransformer").value();
        return new Divert(
                name,
                divert.call("getAddress").text(),
                divert.call("getForwardAddress").text(),
                filter(divert),
                divert.call("isExclusive").isTrue(),
                transformer == null ? "" : transformer.getClass().getName());
    }

    private static String filter(ServerObject owner) {
        ServerObject filter = owner.call("getFilter");
        return filter.value() == null ? "" : filter.call("getFilterString").text();
    }

    /** Reads fields, because the getters return defaults for unset attributes and nothing lists the matches. */
    private static Map<String, Map<String, String>> addressSettings(
            ServerObject repository, CachedRead<Map<String, Map<String, String>>> cache) {
        Map<Object, Object> entries = new HashMap<>();
        Lock lock = repository.field("lock").as(ReadWriteLock.class).readLock();
        lock.lock();
        try {
            for (String table : List.of("exactMatches", "wildcardMatches")) {
                Map<?, ?> matches = repository.field(table).as(Map.class);
                entries.putAll(matches);
            }
        } finally {
            lock.unlock();
        }
        return cache.get(entries.values(), () -> attributesByMatch(entries));
    }

    private static Map<String, Map<String, String>> attributesByMatch(Map<Object, Object> entries) {
        Map<String, Map<String, String>> byMatch = new TreeMap<>();
        entries.forEach(
                (match, entry) -> byMatch.put(match.toString(), attributes(new ServerObject(entry).call("getValue"))));
        // Artemis adds settings for its internal addresses.
        byMatch.keySet().removeIf(match -> match.startsWith("$") || match.startsWith("activemq."));
        return byMatch;
    }

    private static Map<String, String> attributes(ServerObject settings) {
        Map<String, String> attributes = new TreeMap<>();
        for (String attribute : AddressSettings.DEFAULTS.keySet()) {
            ServerObject value = settings.field(FIELDS.getOrDefault(attribute, camelCase(attribute)));
            if (value.value() != null) {
                attributes.put(attribute, value.text());
            }
        }
        return attributes;
    }

    private static String camelCase(String attribute) {
        StringBuilder name = new StringBuilder(attribute);
        for (int dash = name.indexOf("-"); dash >= 0; dash = name.indexOf("-")) {
            name.deleteCharAt(dash).setCharAt(dash, Character.toUpperCase(name.charAt(dash)));
        }
        return name.toString();
    }

    private static List<Extra> extras(ServerObject server) {
        ServerObject configuration = server.call("getConfiguration");
        List<Extra> extras = new ArrayList<>();
        configuration
                .call("getQueueConfigs")
                .elements()
                .forEach(queue -> extras.add(new Extra(
                        Extra.Kind.QUEUE,
                        queue.call("getName").text(),
                        queue.call("getAddress").text())));
        configuration
                .call("getBridgeConfigurations")
                .elements()
                .forEach(bridge -> extras.add(new Extra(
                        Extra.Kind.BRIDGE,
                        bridge.call("getName").text(),
                        bridge.call("getQueueName").text())));
        for (String direction : List.of("getIncomingInterceptors", "getOutgoingInterceptors")) {
            server.call("getServiceRegistry")
                    .call(direction, List.of())
                    .elements()
                    .forEach(interceptor -> extras.add(new Extra(
                            Extra.Kind.INTERCEPTOR,
                            interceptor.as(Object.class).getClass().getName(),
                            "")));
        }
        return extras;
    }
}
