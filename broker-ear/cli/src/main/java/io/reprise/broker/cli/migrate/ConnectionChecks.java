package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the ways by which clients reach Artemis: connection factories, acceptors, bridges and clusters. */
record ConnectionChecks(ServerFile configuration, Report report) {
    private static final Set<String> STOCK_CONNECTORS = Set.of("http-connector", "http-connector-throughput");
    private static final List<String> FACTORY_SETTINGS = List.of(
            "client-id",
            "group-id",
            "deserialization-allow-list",
            "deserialization-block-list",
            "deserialization-white-list",
            "deserialization-black-list");

    void run() {
        if (!configuration.isSetUp()) {
            new SetupChecks(configuration, report).run();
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
                .anyMatch(factory.words("connectors").get(0)::equals);
    }

    private void checkFactories(Xml server) {
        ServerFile.factories(server).forEach(factory -> {
            if (isInVm(server, factory)) {
                checkInVmFactory(server, factory);
            } else if (isExported(factory) && !STOCK_CONNECTORS.containsAll(factory.words("connectors"))) {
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
        boolean stock = SetupChecks.STOCK_FACTORIES.containsKey(factory.name());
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
                    || child.tag().equals("http-acceptor") && !hasStockAcceptors(server);
            if (otherAcceptor) {
                report.problem(
                        child.file(),
                        new Finding(
                                elementOf(child),
                                "",
                                "Its clients stay on Artemis.",
                                "Leave only WildFly's two stock http-acceptors, unchanged, and point clients at those or at Reprise's listeners."));
            } else if (child.tag().equals("queue") && hasOwnAddress(child)) {
                report.problem(
                        child.file(),
                        new Finding(
                                elementOf(child),
                                "",
                                "The core queue does not exist in Reprise.",
                                "Replace it with a jms-queue."));
            } else if (child.tag().equals("legacy-connection-factory")) {
                report.problem(
                        child.file(),
                        new Finding(
                                elementOf(child),
                                "",
                                "Reprise does not serve HornetQ clients.",
                                "Update the clients to Artemis 2.7 or later, and remove it."));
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

    /** Set-up replaces the HTTP acceptors only if they are WildFly's own. Otherwise Artemis keeps all of them. */
    private static boolean hasStockAcceptors(Xml server) {
        List<Xml> acceptors = server.all("http-acceptor");
        return server.name().equals("default")
                && acceptors.size() == 2
                && acceptors.stream().allMatch(ConnectionChecks::isStockAcceptor);
    }

    private static boolean isStockAcceptor(Xml acceptor) {
        List<String> params = acceptor.all("param").stream()
                .map(param -> param.name() + "=" + param.raw("value"))
                .toList();
        return acceptor.raw("http-listener").equals("default")
                && switch (acceptor.name()) {
                    case "http-acceptor" -> params.isEmpty() && acceptor.flag("upgrade-legacy", true);
                    case "http-acceptor-throughput" ->
                        params.containsAll(List.of("batch-delay=50", "direct-deliver=false"));
                    default -> false;
                };
    }

    /** The mapping reports the other core queues, which share the address of a queue or topic. */
    private static boolean hasOwnAddress(Xml queue) {
        String address = queue.get("address");
        return address.equals(queue.name()) || !address.matches("jms\\.(queue|topic)\\..*");
    }

    private static boolean isExported(Xml factory) {
        return factory.raw("entries").contains("jboss/exported/");
    }

    private static String elementOf(Xml element) {
        return element.tag() + " " + element.name();
    }
}
