package io.reprise.broker.ra.artemis;

import static io.reprise.broker.model.spi.artemis.ArtemisConfiguration.QUEUE_PREFIX;

import io.reprise.broker.model.spi.artemis.AddressSettings;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Divert;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Extra;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.JmsQueue;
import io.reprise.broker.ra.environment.ServerServices;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the configuration of the Artemis servers in this WildFly from their services. The management model cannot be used: it is
 * empty while the server boots, and lacks a deployment's destinations while its beans start [WILDFLY.md 44]. A read takes about a
 * millisecond. Thread-safe.
 */
final class RunningArtemis implements Supplier<Optional<List<ArtemisConfiguration>>> {
    /** The fields of Artemis's settings whose names do not follow from WildFly's attributes. */
    private static final Map<String, String> FIELDS = Map.of(
            "address-full-policy", "addressFullMessagePolicy",
            "last-value-queue", "defaultLastValueQueue",
            "send-to-dla-on-no-route", "sendToDLAOnNoRoute");

    private final ServerObject container;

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
    public Optional<List<ArtemisConfiguration>> get() {
        // A server's services are named SERVER.jms.manager, SERVER.jms.queue.NAME and SERVER.jms.topic.NAME.
        List<ServerObject> names = container.call("getServiceNames").elements().stream()
                .filter(name -> name.text().contains("activemq") && name.text().contains(".jms."))
                .sorted(Comparator.comparing(ServerObject::text))
                .toList();
        List<ArtemisConfiguration> servers = new ArrayList<>();
        for (ServerObject manager : names) {
            if (!manager.text().endsWith(".jms.manager")) {
                continue;
            }
            ServerObject jms = manager.call("getParent");
            ServerObject server = startedServer(jms.call("getParent"));
            if (server == null) {
                return Optional.empty();
            }
            if (server.call("isActive").isTrue()) {
                ArtemisConfiguration read = read(
                        server,
                        children(names, jms, "queue"),
                        children(names, jms, "topic").keySet());
                if (!server.call("isStarted").isTrue()) {
                    return Optional.empty();
                }
                servers.add(read);
            }
        }
        return servers.isEmpty() ? Optional.empty() : Optional.of(servers);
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

    /** A queue counts if it has a service, because Artemis keeps the queues of applications that were undeployed. */
    private ArtemisConfiguration read(
            ServerObject server, Map<String, ServerObject> queueServices, Set<String> topics) {
        List<JmsQueue> queues = new ArrayList<>();
        List<Divert> diverts = new ArrayList<>();
        for (ServerObject binding :
                server.call("getPostOffice").call("getAllBindings").elements()) {
            String type = binding.call("getType").text();
            String name = binding.call("getUniqueName").text();
            ServerObject service =
                    name.startsWith(QUEUE_PREFIX) ? queueServices.get(ArtemisNames.withoutPrefix(name)) : null;
            if (type.equals("DIVERT")) {
                diverts.add(divert(name, binding.call("getDivert")));
            } else if (type.equals("LOCAL_QUEUE") && service != null) {
                boolean durable = binding.call("getQueue").call("isDurable").isTrue() || isInDeployment(service);
                queues.add(new JmsQueue(ArtemisNames.withoutPrefix(name), filter(binding), durable));
            }
        }
        queues.sort(Comparator.comparing(JmsQueue::name));
        diverts.sort(Comparator.comparing(Divert::name));
        return new ArtemisConfiguration(
                addressSettings(server.call("getAddressSettingsRepository")),
                queues,
                List.copyOf(topics),
                diverts,
                extras(server));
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
    private static Map<String, Map<String, String>> addressSettings(ServerObject repository) {
        Map<String, Map<String, String>> byMatch = new TreeMap<>();
        Lock lock = repository.field("lock").as(ReadWriteLock.class).readLock();
        lock.lock();
        try {
            for (String table : List.of("exactMatches", "wildcardMatches")) {
                Map<?, ?> matches = repository.field(table).as(Map.class);
                matches.forEach((match, entry) ->
                        byMatch.put(match.toString(), attributes(new ServerObject(entry).call("getValue"))));
            }
        } finally {
            lock.unlock();
        }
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
