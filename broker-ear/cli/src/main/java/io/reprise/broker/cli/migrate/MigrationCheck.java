package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.artemis.Finding;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.spi.declaration.DeclaredEndpoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Predicts what a move to replace mode does, with the {@link ConfigurationMapping} that the broker applies at run time. */
final class MigrationCheck {
    private static final String DEAD = EndpointName.DEAD_MESSAGE_QUEUE.text();

    /** The settings that are listed even if the configuration does not give them. */
    private static final List<String> ALWAYS_LISTED = List.of("maxRedelivery", "deadMsgQueue");

    private final Path configurationFile;
    private final Expressions expressions;
    private final Destinations destinations = new Destinations();
    private final Report report = new Report();

    /** @param properties the system properties that the server is started with */
    MigrationCheck(
            Path configurationFile, Map<String, String> properties, Function<String, Optional<String>> environment) {
        this.configurationFile = configurationFile;
        this.expressions = new Expressions(properties, environment);
    }

    /** Runs the check, once. Throws {@link UnreadableInputException}. */
    Report run(byte[] configuration, List<Path> applications) {
        Xml root = ServerFile.parse(configurationFile.toString(), configuration, expressions);
        destinations.jndiNames().bindAllIn(root);
        SecurityChecks security = SecurityChecks.beside(configurationFile, report);
        boolean installable = new VersionCheck(root, report).run();
        if (!installable && ServerFile.subsystem(root, ServerFile.MESSAGING).isEmpty()) {
            check(
                    applications,
                    new ApplicationChecks(
                            Set.of(), "", destinations, security, new FactoryChecks(Map.of(), report), report));
            return report;
        }
        ServerFile server = ServerFile.of(root);
        if (installable && !server.isSetUp()) {
            new SetupChecks(server, report).run();
        }
        server.addDestinationsTo(destinations);
        server.servers().forEach(security::check);
        ConnectionChecks connections = new ConnectionChecks(server, security, report);
        connections.run();
        check(
                applications,
                new ApplicationChecks(
                        connections.inVmAdapters(),
                        server.defaultAdapter(),
                        destinations,
                        security,
                        new FactoryChecks(server.connectorTags(), report),
                        report));
        addDestinations(server);
        return report;
    }

    private void check(List<Path> applications, ApplicationChecks checks) {
        ApplicationReader reader = new ApplicationReader(checks, expressions);
        ApplicationFiles files = new ApplicationFiles(
                ApplicationReader.FILES,
                (location, content) -> reader.read(ApplicationFiles.Entry.read(location, content)),
                unreadable -> {
                    throw unreadable;
                });
        applications.forEach(path -> files.visit(path, path.toString()));
        destinations.jndiNames().addTo(report);
    }

    private void addDestinations(ServerFile server) {
        ConfigurationMapping mapping = new ConfigurationMapping(
                server.configurations(destinations),
                address -> Destinations.without(ArtemisConfiguration.TOPIC_PREFIX, address));
        mapping.findings()
                .forEach((finding, addresses) -> report.problem(fileOf(finding.element()), finding, addresses));
        Declarations declarations = mapping.declarations("");
        declarations.queues().forEach(this::addQueue);
        declarations
                .topics()
                .forEach((name, topic) -> report.add(
                        new Report.Destination("topic", name, fileOf("jms-topic " + name), settings(topic))));
        if (!declarations.topics().isEmpty()) {
            report.note(
                    configurationFile.toString(),
                    new Finding(
                            "topics", "", "A topic takes no message above 30 MB.", "Send larger messages to queues."));
        }
    }

    private void addQueue(String name, DeclaredEndpoint queue) {
        if (name.equals(DEAD)) {
            addDeadMessageQueue(queue);
            return;
        }
        String element = "jms-queue " + name;
        report.add(new Report.Destination("queue", name, fileOf(element), settings(queue)));
        if (destinations.fileOf(element).isEmpty()) {
            report.note(
                    fileOf(element),
                    new Finding(
                            "address " + ArtemisConfiguration.QUEUE_PREFIX + name,
                            "",
                            "Messages are sent on to it, but none of the files declares it. Artemis then drops them; Reprise creates the queue.",
                            "Check the application that declares it too, or purge the queue from time to time."));
        }
    }

    private void addDeadMessageQueue(DeclaredEndpoint queue) {
        String alias = ConfigurationMapping.DEAD_LETTER_QUEUE;
        report.add(new Report.Destination(
                "queue", alias, fileOf("jms-queue " + alias), List.of(new Report.Setting("queueName", DEAD, "alias"))));
        Map<String, Object> values = queue.settings().toMap();
        queue.sources()
                .forEach((attribute, source) -> report.problem(
                        fileOf(source),
                        new Finding(
                                source,
                                attribute + "=" + values.get(attribute),
                                alias + " stands for " + DEAD + ", which keeps its own settings.",
                                "Set the attribute on " + DEAD
                                        + " through the management API, or use a dead letter queue of another name."),
                        Set.of(ArtemisConfiguration.QUEUE_PREFIX + alias)));
    }

    private static List<Report.Setting> settings(DeclaredEndpoint endpoint) {
        List<Report.Setting> settings = new ArrayList<>();
        endpoint.settings().toMap().forEach((attribute, value) -> {
            if (endpoint.sources().containsKey(attribute) || ALWAYS_LISTED.contains(attribute)) {
                settings.add(new Report.Setting(
                        attribute,
                        value,
                        endpoint.sources()
                                .getOrDefault(
                                        attribute, attribute.equals("maxRedelivery") ? "declaration" : "default")));
            }
        });
        return settings;
    }

    private String fileOf(String element) {
        return destinations.fileOf(element).orElse(configurationFile.toString());
    }
}
