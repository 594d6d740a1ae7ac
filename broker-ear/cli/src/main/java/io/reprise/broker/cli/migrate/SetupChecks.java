package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.util.List;
import java.util.Map;

/** Finds what {@code reprise-setup.cli} refuses in replace mode. */
record SetupChecks(ServerFile configuration, Report report) {
    /** The factories that set-up takes over, each with the JNDI names that it needs. */
    static final Map<String, List<String>> STOCK_FACTORIES = Map.of(
            "activemq-ra", List.of("java:/JmsXA", "java:jboss/DefaultJMSConnectionFactory"),
            "InVmConnectionFactory", List.of("java:/ConnectionFactory"));

    private static final long STOCK_POST_BYTES = 10 << 20;
    private static final long REQUIRED_POST_BYTES = 32 << 20;

    void run() {
        checkDefaults();
        ServerFile.subsystem(configuration.root(), "ejb3").ifPresent(this::checkPool);
        ServerFile.subsystem(configuration.root(), "undertow").ifPresent(undertow -> {
            checkListener(undertow, "http-listener", "default");
            checkListener(undertow, "https-listener", "https");
        });
    }

    private void checkPool(Xml ejb) {
        if (ejb.all("mdb", "bean-instance-pool-ref").stream()
                .noneMatch(pool -> pool.raw("pool-name").equals("mdb-strict-max-pool"))) {
            refusal(
                    ejb,
                    "mdb",
                    "bean-instance-pool-ref",
                    "Set it to mdb-strict-max-pool, and give the pool's size as reprise.mdb.pool.");
        }
    }

    private void checkListener(Xml undertow, String tag, String name) {
        List<Xml> listeners = undertow.all("server").stream()
                .filter(server -> server.name().equals("default-server"))
                .flatMap(server -> server.all(tag).stream())
                .filter(listener -> listener.name().equals(name))
                .toList();
        if (listeners.isEmpty()) {
            refusal(undertow, tag + " " + name, "", "Add the listener to Undertow's default-server.");
        } else if (isTooSmall(listeners.get(0).get("max-post-size"))) {
            refusal(undertow, tag + " " + name, "max-post-size", "Raise it to " + REQUIRED_POST_BYTES + " or more.");
        }
    }

    /** Set-up raises WildFly's own limit, and 0 means none. */
    private static boolean isTooSmall(String limit) {
        long bytes = limit.matches("\\d{1,18}") ? Long.parseLong(limit) : 0;
        return bytes != 0 && bytes != STOCK_POST_BYTES && bytes < REQUIRED_POST_BYTES;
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
                    .flatMap(ServerFile::factories)
                    .filter(factory -> factory.name().equals(stock.getKey())
                            && !factory.raw("entries").contains("${"))
                    .anyMatch(factory -> factory.words("entries").containsAll(stock.getValue()));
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
        report.problem(
                place.file(), new Finding(element, setting, "The set-up script refuses this configuration.", fix));
    }
}
