package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the ways by which clients reach Artemis: connection factories, acceptors, bridges and clusters. */
record ConnectionChecks(ServerFile configuration, SecurityChecks security, Report report) {
    private static final String STAYS = "The factory stays on Artemis, and beans on Reprise do not get what it sends.";
    private static final Set<String> STOCK_CONNECTORS = Set.of("http-connector", "http-connector-throughput");
    private static final List<String> FACTORY_SETTINGS = List.of(
            "client-id",
            "group-id",
            "deserialization-allow-list",
            "deserialization-block-list",
            "deserialization-white-list",
            "deserialization-black-list");

    private static final List<DroppedSetting> DROPPED_SETTINGS = List.of(
            new DroppedSetting("consumer-max-rate", "-1", "Replace it with consumerMaxRate on each bean."),
            new DroppedSetting("producer-max-rate", "-1", "Remove it, and limit the rate in the sender."),
            new DroppedSetting("pre-acknowledge", "false", "Replace it with maxRedelivery=1 on each bean or queue."),
            new DroppedSetting("auto-group", "false", "Remove it, and let the senders set JMSXGroupID."),
            new DroppedSetting("use-jndi", "true", "Replace it with useJNDI=false on each bean."),
            new DroppedSetting(
                    "use-local-tx", "false", "Remove it. Beans acknowledge in their container's transaction."));

    private record DroppedSetting(String name, String neutralValue, String fix) {}

    void run() {
        if (!configuration.isSetUp()) {
            checkDefaultAdapter();
            configuration.servers().forEach(this::checkFactories);
            configuration.messaging().all("jms-bridge").forEach(this::checkBridge);
        }
        checkSubsystemFactories();
        configuration.servers().forEach(this::checkNetwork);
        configuration
                .servers()
                .forEach(server -> ServerFile.factories(server)
                        .filter(factory -> !isInVm(server, factory))
                        .forEach(this::checkSends));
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

    private void checkDefaultAdapter() {
        if (!inVmAdapters().contains(configuration.defaultAdapter())) {
            report.note(
                    configuration.root().file(),
                    new Finding(
                            "default resource adapter " + configuration.defaultAdapter(),
                            "",
                            "Beans that name no adapter stay with it, and do not consume from Reprise.",
                            "To move a bean, give it @ResourceAdapter(\"broker-ear.ear#broker-rar.rar\")."));
        }
    }

    /** Returns the names of the pooled factories that connect to the embedded Artemis. */
    Set<String> inVmAdapters() {
        return configuration.servers().stream()
                .flatMap(server ->
                        server.all("pooled-connection-factory").stream().filter(factory -> isInVm(server, factory)))
                .map(Xml::name)
                .collect(Collectors.toSet());
    }

    private static boolean isInVm(Xml parent, Xml factory) {
        return inVmConnector(parent, factory).isPresent();
    }

    /** @param parent the server or subsystem that contains the factory */
    private static Optional<Xml> inVmConnector(Xml parent, Xml factory) {
        return parent.all("in-vm-connector").stream()
                .filter(connector ->
                        connector.name().equals(factory.words("connectors").get(0)))
                .findFirst();
    }

    /** Set-up redirects only the factories inside a server. */
    private void checkSubsystemFactories() {
        ServerFile.factories(configuration.messaging())
                .filter(factory -> isInVm(configuration.messaging(), factory))
                .forEach(factory -> report.problem(
                        factory.file(),
                        new Finding(
                                elementOf(factory),
                                "outside a server",
                                STAYS,
                                "Move it to the server 'default' before set-up.")));
    }

    /** An end without a JNDI context follows its factory. One that stays on Artemis is reported with that factory. */
    private void checkBridge(Xml bridge) {
        for (Xml end : bridge.children()) {
            if (end.all(end.tag() + "-context", "property").isEmpty() && isInVmName(end.get("connection-factory"))) {
                String element = end.tag() + " of " + elementOf(bridge);
                security.checkUser(end.file(), element, end.get("user"), "The bridge moves nothing");
                report.note(
                        end.file(),
                        new Finding(
                                element,
                                "",
                                "It moves to Reprise with its factory, so the bridge runs only while the broker is deployed.",
                                "Let the bridge empty its source before the move, or drain that queue afterwards."));
            }
        }
    }

    private boolean isInVmName(String jndiName) {
        return configuration.servers().stream()
                .flatMap(server -> ServerFile.factories(server).filter(factory -> isInVm(server, factory)))
                .flatMap(factory -> Stream.of(factory.raw("entries").split("\\s+", -1)))
                .map(UnboundNames::relative)
                .anyMatch(UnboundNames.relative(jndiName)::equals);
    }

    private void checkFactories(Xml server) {
        ServerFile.factories(server).forEach(factory -> {
            if (isInVm(server, factory)) {
                checkInVmFactory(server, factory);
                checkDroppedBehaviour(factory);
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

    /** Set-up redirects a factory in spite of these settings. A pooled factory also passes them on to its beans. */
    private void checkDroppedBehaviour(Xml factory) {
        for (DroppedSetting setting : DROPPED_SETTINGS) {
            Stream.concat(Stream.of(factory), factory.all("inbound-config").stream())
                    .filter(element -> element.has(setting.name())
                            && !element.get(setting.name()).strip().equalsIgnoreCase(setting.neutralValue()))
                    .forEach(element -> report.problem(
                            factory.file(),
                            new Finding(elementOf(factory), setting.name(), "The setting is dropped.", setting.fix())));
        }
    }

    private void checkInVmFactory(Xml server, Xml factory) {
        boolean stock = SetupChecks.STOCK_FACTORIES.contains(factory.name());
        String serverId =
                inVmConnector(server, factory).orElseThrow().raw("server-id").strip();
        FACTORY_SETTINGS.stream()
                .filter(factory::has)
                .filter(setting -> !(stock && setting.startsWith("deserialization-")))
                .forEach(setting -> report.problem(
                        factory.file(),
                        new Finding(
                                elementOf(factory),
                                setting,
                                stock ? "The setting is dropped." : STAYS,
                                "Remove it before set-up, and set the value in the application.")));
        if (!server.name().equals("default")) {
            report.problem(
                    factory.file(),
                    new Finding(
                            elementOf(factory), "server=" + server.name(), STAYS, "Move it to the server 'default'."));
        } else if (!stock && !serverId.matches("0+")) {
            report.problem(
                    factory.file(),
                    new Finding(
                            elementOf(factory),
                            "server-id=" + serverId,
                            STAYS,
                            "Give its in-vm-connector, and the server's in-vm-acceptor, the server-id 0 without an expression."));
        } else if (!stock
                && (factory.raw("entries").contains("${") || factory.name().contains(" "))) {
            report.problem(
                    factory.file(),
                    new Finding(
                            elementOf(factory),
                            "name or entries",
                            STAYS,
                            "Use a name without spaces, and entries without expressions."));
        }
    }

    /** With a confirmation window Artemis recovers the sends that a broken connection loses. Without one it loses them too. */
    private void checkSends(Xml factory) {
        boolean window = !factory.get("confirmation-window-size").matches("|-1");
        if (!factory.flag("block-on-durable-send", true)) {
            Finding finding = new Finding(
                    elementOf(factory),
                    "block-on-durable-send=false",
                    "Persistent messages that are on their way when a connection ends are lost, and no send fails. Reprise does not reattach sessions.",
                    "Remove the attribute. For speed, send in transactions or with a CompletionListener.");
            if (window) {
                report.problem(factory.file(), finding);
            } else {
                report.note(factory.file(), finding);
            }
        } else if (window) {
            report.note(
                    factory.file(),
                    new Finding(
                            elementOf(factory),
                            "confirmation-window-size",
                            "Reprise does not reattach sessions. A reconnection fails the calls in progress, and loses the non-persistent messages on their way.",
                            "Let clients resend after an exception, and do not let them set blockOnDurableSend=false."));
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
            } else if (child.tag().equals("management") && !child.get("address").matches("|activemq\\.management")) {
                report.problem(
                        child.file(),
                        new Finding(
                                "management",
                                "address=" + child.get("address"),
                                "Reprise does not answer management messages to that address.",
                                "Remove the attribute, and let clients send to activemq.management."));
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
