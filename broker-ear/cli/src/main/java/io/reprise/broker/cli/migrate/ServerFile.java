package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.AddressSettings;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Divert;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Extra;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The messaging subsystem of a {@code standalone*.xml}. */
record ServerFile(Xml root, Xml messaging) {
    static final String MESSAGING = "messaging-activemq";

    /** Returns the root element, and declares its system properties. */
    static Xml parse(String file, byte[] content, Expressions expressions) {
        Xml root = Xml.parse(file, content, expressions);
        if (!root.tag().equals("server")) {
            throw new UnreadableInputException(
                    file,
                    "its root element is <" + root.tag() + ">. Give a configuration such as standalone-full.xml first");
        }
        root.all("system-properties", "property")
                .forEach(property -> expressions.declare(property.raw("name"), property.raw("value")));
        return root;
    }

    static ServerFile of(Xml root) {
        Xml messaging = subsystem(root, MESSAGING)
                .orElseThrow(() -> new UnreadableInputException(
                        root.file(),
                        "it has no messaging subsystem. Give a configuration such as standalone-full.xml"));
        return new ServerFile(root, messaging);
    }

    static Optional<Xml> subsystem(Xml root, String name) {
        return root.all("profile", "subsystem").stream()
                .filter(subsystem -> subsystem.namespace().startsWith("urn:jboss:domain:" + name + ":"))
                .findFirst();
    }

    List<Xml> servers() {
        return messaging.all("server");
    }

    /** Returns the element name of each connector, by the connector's name. */
    Map<String, String> connectorTags() {
        Map<String, String> tags = new HashMap<>();
        servers().stream()
                .flatMap(server -> server.children().stream())
                .filter(child -> child.tag().endsWith("connector"))
                .forEach(connector -> tags.put(connector.name(), connector.tag()));
        return tags;
    }

    static Stream<Xml> factories(Xml parent) {
        return Stream.of("connection-factory", "pooled-connection-factory").flatMap(tag -> parent.all(tag).stream());
    }

    /** Returns the adapter of the beans that name none, without {@code .rar}. */
    String defaultAdapter() {
        return subsystem(root, "ejb3").stream()
                .flatMap(ejb -> ejb.all("mdb", "resource-adapter-ref").stream())
                .map(adapter -> adapter.get("resource-adapter-name").replaceFirst("\\.rar$", ""))
                .filter(adapter -> !adapter.endsWith("#broker-rar"))
                .findFirst()
                .orElse(SetupChecks.POOLED_FACTORY);
    }

    boolean isSetUp() {
        return root.all("system-properties", "property").stream()
                .anyMatch(property -> property.raw("name").equals("reprise.mode"));
    }

    void addDestinationsTo(Destinations destinations) {
        for (Xml server : servers()) {
            server.all("jms-queue")
                    .forEach(queue -> destinations.addQueue(
                            queue.file(),
                            server.name(),
                            queue.name(),
                            queue.get("selector"),
                            queue.flag("durable", true)));
            server.all("jms-topic").forEach(topic -> destinations.addTopic(topic.file(), server.name(), topic.name()));
        }
    }

    List<ArtemisConfiguration> configurations(Destinations destinations) {
        return servers().stream()
                .map(server -> new ArtemisConfiguration(
                        addressSettings(server),
                        destinations.queues(server.name()),
                        destinations.topics(server.name()),
                        server.all("divert").stream().map(ServerFile::divert).toList(),
                        extras(server)))
                .toList();
    }

    private static Map<String, Map<String, String>> addressSettings(Xml server) {
        Map<String, Map<String, String>> byMatch = new TreeMap<>();
        for (Xml setting : server.all("address-setting")) {
            Map<String, String> attributes = new TreeMap<>();
            AddressSettings.DEFAULTS.keySet().stream()
                    .filter(setting::has)
                    .forEach(name -> attributes.put(name, normalized(setting, name)));
            byMatch.put(setting.name(), attributes);
        }
        return byMatch;
    }

    /** Returns a value as the running server would show it. */
    private static String normalized(Xml setting, String attribute) {
        String text = setting.get(attribute);
        try {
            return switch (attribute) {
                case "dead-letter-address", "expiry-address" -> text;
                case "address-full-policy" ->
                    Stream.of("PAGE", "FAIL", "DROP", "BLOCK")
                            .filter(text::equalsIgnoreCase)
                            .findFirst()
                            .orElseThrow(() -> setting.invalid(attribute, "PAGE, FAIL, DROP or BLOCK"));
                case "redelivery-multiplier" -> String.valueOf(Double.parseDouble(text));
                default ->
                    "false".equals(AddressSettings.DEFAULTS.get(attribute))
                            ? String.valueOf(setting.flag(attribute, false))
                            : String.valueOf(Long.parseLong(text));
            };
        } catch (NumberFormatException e) {
            throw setting.invalid(attribute, "a number");
        }
    }

    private static Divert divert(Xml divert) {
        return new Divert(
                divert.name(),
                divert.get("address"),
                divert.get("forwarding-address"),
                divert.get("filter"),
                divert.flag("exclusive", false),
                divert.get("transformer-class-name"));
    }

    private static List<Extra> extras(Xml server) {
        List<Extra> extras = new ArrayList<>();
        server.all("queue")
                .forEach(queue -> extras.add(new Extra(Extra.Kind.QUEUE, queue.name(), queue.get("address"))));
        server.all("bridge")
                .forEach(bridge -> extras.add(new Extra(Extra.Kind.BRIDGE, bridge.name(), bridge.get("queue-name"))));
        Stream.of("incoming-interceptors", "outgoing-interceptors")
                .flatMap(direction -> server.all(direction, "class").stream())
                .forEach(interceptor -> extras.add(new Extra(Extra.Kind.INTERCEPTOR, interceptor.name(), "")));
        return extras;
    }
}
