package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the ways by which clients reach Artemis: connection factories, acceptors, bridges and clusters. */
record ConnectionChecks(ServerFile configuration, Report report) {
    /** The factories that set-up takes over, each with the JNDI names that it needs. */
    private static final Map<String, List<String>> STOCK_FACTORIES = Map.of(
            "activemq-ra", List.of("java:/JmsXA", "java:jboss/DefaultJMSConnectionFactory"),
            "InVmConnectionFactory", List.of("java:/ConnectionFactory"));

    private static final Set<String> STOCK_CONNECTORS = Set.of("http-connector", "http-connector-throughput");
    private static final Set<String> STOCK_ACCEPTORS = Set.of("http-acceptor", "http-acceptor-throughput");
    private static final List<String> FACTORY_SETTINGS =
            List.of("client-id", "group-id", "deserialization-allow-list", "deserialization-block-list");

    void run() {
        if (!isSetUp()) {
            checkDefaults();
            configuration.servers().forEach(this::checkFactories);
        }
        configuration.servers().forEach(this::checkNetwork);
        configuration.messaging().children().stream()
                .filter(child -> child.tag().startsWith("external-jms-"))
                .forEach(
                        external -> report.note(
                                external.file(),
                                new Finding(
                                        external.tag() + " " + external.name(),
                                        "",
                                        "The destination stays on its remote Artemis.",
                                        "Its beans must name that Artemis's pooled-connection-factory with @ResourceAdapter.")));
    }

    /** Returns the names of the pooled factories that connect to the embedded Artemis. */
    Set<String> inVmAdapters() {
        return configuration.servers().stream()
                .flatMap(server ->
                        server.all("pooled-connection-factory").stream().filter(factory -> isInVm(server, factory)))
                .map(Xml::name)
                .collect(Collectors.toSet());
    }

    private static boolean isInVm(Xml server, Xml factory) {
        return server.all("in-vm-connector").stream()
                .map(Xml::name)
                .anyMatch(words(factory, "connectors").get(0)::equals);
    }

    private boolean isSetUp() {
        return configuration.root().all("system-properties", "property").stream()
                .anyMatch(property -> property.raw("name").equals("reprise.mode"));
    }

    private void checkDefaults() {
        ServerFile.subsystem(configuration.root(), "ee").stream()
                .flatMap(ee -> ee.all("default-bindings").stream())
                .filter(bindings ->
                        !bindings.get("jms-connection-factory").equals("java:jboss/DefaultJMSConnectionFactory"))
                .forEach(bindings -> refusal(
                        bindings,
                        "default-bindings",
                        "jms-connection-factory",
                        "Set it to java:jboss/DefaultJMSConnectionFactory."));
        ServerFile.subsystem(configuration.root(), "ejb3").stream()
                .flatMap(ejb -> ejb.all("mdb", "resource-adapter-ref").stream())
                .filter(adapter -> !adapter.get("resource-adapter-name").equals("activemq-ra.rar"))
                .forEach(adapter -> refusal(
                        adapter,
                        "resource-adapter-ref",
                        "resource-adapter-name",
                        "Set it to activemq-ra.rar, and let beans name other adapters."));
        STOCK_FACTORIES.entrySet().stream().sorted(Map.Entry.comparingByKey()).forEach(stock -> {
            boolean intact = configuration.servers().stream()
                    .filter(server -> server.name().equals("default"))
                    .flatMap(ConnectionChecks::factories)
                    .filter(factory -> factory.name().equals(stock.getKey())
                            && !factory.raw("entries").contains("${"))
                    .anyMatch(factory -> words(factory, "entries").containsAll(stock.getValue()));
            if (!intact) {
                refusal(
                        configuration.root(),
                        "connection factory " + stock.getKey(),
                        "entries",
                        "Give it the entries " + String.join(" and ", stock.getValue()) + ", without expressions.");
            }
        });
    }

    private void refusal(Xml place, String element, String setting, String fix) {
        report.problem(place.file(), new Finding(element, setting, "The set-up script refuses replace mode.", fix));
    }

    private void checkFactories(Xml server) {
        factories(server).forEach(factory -> {
            if (isInVm(server, factory)) {
                checkInVmFactory(server, factory);
            } else if (isExported(factory) && !STOCK_CONNECTORS.containsAll(words(factory, "connectors"))) {
                report.problem(
                        factory.file(),
                        new Finding(
                                elementOf(factory),
                                "connectors",
                                "Remote clients that look it up can stay on Artemis.",
                                "Give it only the connector http-connector."));
            }
        });
    }

    private void checkInVmFactory(Xml server, Xml factory) {
        boolean stock = STOCK_FACTORIES.containsKey(factory.name());
        String stays = "The factory stays on Artemis, and beans on Reprise do not get what it sends.";
        FACTORY_SETTINGS.stream()
                .filter(factory::has)
                .forEach(setting -> report.problem(
                        factory.file(),
                        new Finding(
                                elementOf(factory),
                                setting,
                                stock ? "The setting is dropped." : stays,
                                "Remove it before set-up, and set the value in the application.")));
        if (!server.name().equals("default")) {
            report.problem(
                    factory.file(),
                    new Finding(
                            elementOf(factory), "server=" + server.name(), stays, "Move it to the server 'default'."));
        } else if (!stock
                && (factory.raw("entries").contains("${") || factory.name().contains(" "))) {
            report.problem(
                    factory.file(),
                    new Finding(
                            elementOf(factory),
                            "name or entries",
                            stays,
                            "Use a name without spaces, and entries without expressions."));
        }
    }

    private void checkNetwork(Xml server) {
        for (Xml child : server.children()) {
            boolean otherAcceptor = child.tag().equals("remote-acceptor")
                    || child.tag().equals("acceptor")
                    || child.tag().equals("http-acceptor") && !STOCK_ACCEPTORS.contains(child.name());
            if (otherAcceptor) {
                report.problem(
                        child.file(),
                        new Finding(
                                elementOf(child),
                                "",
                                "Its clients stay on Artemis.",
                                "Point them at the HTTP port or at one of Reprise's listeners, and remove it."));
            } else if (child.tag().matches("cluster-connection|(replication|shared-store)-.*")) {
                report.problem(
                        child.file(),
                        new Finding(
                                (child.tag() + " " + child.get("name")).strip(),
                                "",
                                "Reprise takes no part in Artemis's cluster or backup, and remote clients can stay on Artemis.",
                                "Remove it, and set up a Reprise cluster with reprise-cluster.cli."));
            }
        }
    }

    private static boolean isExported(Xml factory) {
        return factory.raw("entries").contains("jboss/exported/");
    }

    private static Stream<Xml> factories(Xml server) {
        return Stream.of("connection-factory", "pooled-connection-factory").flatMap(tag -> server.all(tag).stream());
    }

    private static List<String> words(Xml element, String attribute) {
        return List.of(element.get(attribute).split("\\s+", -1));
    }

    private static String elementOf(Xml element) {
        return element.tag() + " " + element.name();
    }
}
