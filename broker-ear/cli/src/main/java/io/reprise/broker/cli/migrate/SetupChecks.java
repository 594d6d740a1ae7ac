package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what {@code reprise-setup.cli} refuses in replace mode. */
record SetupChecks(ServerFile configuration, Report report) {
    static final String POOLED_FACTORY = "activemq-ra";

    /** The factories that set-up takes over, whatever their settings. */
    static final Set<String> STOCK_FACTORIES = Set.of(POOLED_FACTORY, "InVmConnectionFactory");

    private static final List<String> SUBSYSTEMS = List.of("ejb3", "jaxrs", "jpa", "undertow", "weld");
    private static final long STOCK_POST_BYTES = 10 << 20;
    private static final long REQUIRED_POST_BYTES = 32 << 20;

    void run() {
        SUBSYSTEMS.stream()
                .filter(name -> ServerFile.subsystem(configuration.root(), name).isEmpty())
                .forEach(name -> refusal("subsystem " + name, "", "Add it, as in standalone-full.xml."));
        ServerFile.subsystem(configuration.root(), "undertow").ifPresent(this::checkUndertow);
        defaultServer().forEach(this::checkStockFactories);
        if (usesRemoteArtemis()) {
            refusal(
                    "connection factory " + POOLED_FACTORY,
                    "connectors",
                    "It connects to another broker, so install with --mode coexist.");
        } else {
            checkDefaultFactory();
        }
    }

    private void checkUndertow(Xml undertow) {
        if (undertow.descendants("application-security-domain")
                .noneMatch(domain -> domain.name().equals("other"))) {
            refusal(
                    "application-security-domain other",
                    "",
                    "Add it to Undertow, with security-domain=ApplicationDomain.");
        }
        named(undertow, "server", "default-server")
                .flatMap(server -> Stream.concat(
                        named(server, "http-listener", "default"), named(server, "https-listener", "https")))
                .filter(listener -> isTooSmall(listener.get("max-post-size")))
                .forEach(listener -> refusal(
                        listener.tag() + " " + listener.name(),
                        "max-post-size",
                        "Raise it to " + REQUIRED_POST_BYTES + " or more."));
    }

    /** Set-up raises WildFly's own limit, and 0 means none. */
    private static boolean isTooSmall(String limit) {
        long bytes = limit.matches("\\d{1,18}") ? Long.parseLong(limit) : 0;
        return bytes != 0 && bytes != STOCK_POST_BYTES && bytes < REQUIRED_POST_BYTES;
    }

    private void checkStockFactories(Xml server) {
        ServerFile.factories(server)
                .filter(factory -> STOCK_FACTORIES.contains(factory.name())
                        && factory.raw("entries").contains("${"))
                .forEach(factory -> refusal(
                        "connection factory " + factory.name(), "entries", "Write the names without expressions."));
    }

    private boolean usesRemoteArtemis() {
        return named(configuration.messaging(), "pooled-connection-factory", POOLED_FACTORY)
                        .findAny()
                        .isPresent()
                || pooledFactory()
                        .anyMatch(factory ->
                                isOutbound(factory.words("connectors").get(0)));
    }

    private boolean isOutbound(String connector) {
        return defaultServer()
                .flatMap(server -> server.children().stream())
                .filter(child ->
                        child.tag().endsWith("connector") && child.name().equals(connector))
                .anyMatch(child -> configuration.root().all("socket-binding-group", "outbound-socket-binding").stream()
                        .anyMatch(binding -> binding.name().equals(child.get("socket-binding"))));
    }

    private void checkDefaultFactory() {
        ServerFile.subsystem(configuration.root(), "ee").stream()
                .flatMap(ee -> ee.all("default-bindings").stream())
                .map(bindings -> bindings.get("jms-connection-factory"))
                .filter(name -> !name.isEmpty()
                        && pooledFactory()
                                .noneMatch(factory -> factory.words("entries").contains(name)))
                .forEach(
                        name -> refusal(
                                "default-bindings",
                                "jms-connection-factory",
                                "If " + name
                                        + " is another broker's, install with --mode coexist. Otherwise set it to a name of activemq-ra."));
    }

    private Stream<Xml> defaultServer() {
        return named(configuration.messaging(), "server", "default");
    }

    private Stream<Xml> pooledFactory() {
        return defaultServer().flatMap(server -> named(server, "pooled-connection-factory", POOLED_FACTORY));
    }

    private static Stream<Xml> named(Xml parent, String tag, String name) {
        return parent.all(tag).stream().filter(child -> child.name().equals(name));
    }

    private void refusal(String element, String setting, String fix) {
        report.problem(
                configuration.root().file(),
                new Finding(element, setting, "The set-up script refuses this configuration.", fix));
    }
}
