package io.reprise.broker.cli.migrate;

import io.reprise.broker.cli.migrate.ApplicationChecks.Definition;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.FactoryProperties;
import io.reprise.broker.model.spi.artemis.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Judges the connection factories that an application defines.
 *
 * @param connectorTags the element name of each of the server's connectors, by the connector's name
 */
record FactoryChecks(Map<String, String> connectorTags, Report report) {
    /** For an adapter other than Artemis's, WildFly reads these elements without checking that they exist. */
    static final List<String> REQUIRED_ELEMENTS = List.of("user", "password", "client-id");

    static final String LACKS_PROPERTY =
            "The application does not deploy, because Reprise's adapter has no such property.";

    private static final Set<String> INTERFACES = Set.of(
            "",
            "jakarta.jms.ConnectionFactory",
            "jakarta.jms.QueueConnectionFactory",
            "jakarta.jms.TopicConnectionFactory");
    private static final String USE_A_REFERENCE =
            "Replace the definition with a resource reference of the same name to java:/JmsXA";

    /** @param missingElements those of {@link #REQUIRED_ELEMENTS} that a descriptor lacks; empty for an annotation */
    record Factory(Definition definition, String interfaceName, boolean hasUser, List<String> missingElements) {}

    /** Checks a definition that WildFly turns into a factory of Artemis's client. */
    void onArtemis(Factory factory) {
        List<String> named = Stream.of("connectors", "connector")
                .map(property -> factory.definition().properties().getOrDefault(property, ""))
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        if (named.isEmpty()) {
            withoutConnector(factory);
        } else if (named.stream().anyMatch(this::isInVm)) {
            problem(
                    factory,
                    "",
                    "It sends to Artemis, so beans on Reprise do not get its messages.",
                    USE_A_REFERENCE + ", name Reprise's adapter in the definition, or bridge its queues.");
        }
    }

    private boolean isInVm(String connector) {
        return connector.equals("in-vm") || "in-vm-connector".equals(connectorTags.get(connector));
    }

    private void withoutConnector(Factory factory) {
        String fix = USE_A_REFERENCE + ", or give it connectors=http-connector, a user and a password.";
        if (ArtemisConfiguration.defaultConnector(connectorTags.keySet()).isEmpty()) {
            problem(
                    factory,
                    "",
                    "WildFly gives it any one of the server's connectors, so it may send to Artemis.",
                    fix);
        } else if (!factory.hasUser()) {
            problem(factory, "", "It connects over HTTP, where Reprise refuses a client without a user.", fix);
        }
    }

    /** Checks a definition that names Reprise's adapter. */
    void onReprise(Factory factory) {
        if (!INTERFACES.contains(factory.interfaceName())) {
            problem(
                    factory,
                    factory.interfaceName(),
                    "The application does not deploy with that interface.",
                    "Use jakarta.jms.ConnectionFactory. The factory implements the other interfaces too.");
        }
        if (!factory.missingElements().isEmpty()) {
            problem(
                    factory,
                    String.join(", ", factory.missingElements()),
                    "Without these elements, WildFly fails to deploy the application.",
                    "Add them. They may be empty.");
        }
        new TreeSet<>(factory.definition().properties().keySet()).forEach(name -> checkProperty(factory, name));
    }

    private void checkProperty(Factory factory, String name) {
        if (!FactoryProperties.isAccepted(name)) {
            problem(factory, name, LACKS_PROPERTY, FactoryProperties.fix(name));
        } else if (FactoryProperties.hasNoEffect(name)) {
            report.note(
                    factory.definition().file(),
                    new Finding(element(factory), name, FactoryProperties.NO_EFFECT, "Remove it, to avoid a warning."));
        }
    }

    private void problem(Factory factory, String detail, String consequence, String fix) {
        report.problem(factory.definition().file(), new Finding(element(factory), detail, consequence, fix));
    }

    private static String element(Factory factory) {
        return "connection factory definition " + factory.definition().jndiName();
    }
}
