package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.util.List;
import java.util.Map;

/** The activation properties that change a bean's behaviour on Artemis, and that Reprise ignores. The others only tune a network connection. */
final class IgnoredProperties {
    private static final List<Rule> RULES = List.of(
            new Rule(
                    List.of("useLocalTx"),
                    "The bean gets no local transaction. A container-managed transaction includes the acknowledgement.",
                    "Remove the property. If the bean writes to a datasource without XA, see docs/shared-transactions.md."),
            new Rule(
                    List.of("preAcknowledge"),
                    "Messages are acknowledged after onMessage, so a failed one is delivered again.",
                    "Replace the property with maxRedelivery=1."),
            new Rule(
                    List.of("queuePrefix", "topicPrefix", "enable1xPrefixes"),
                    "No prefix is added to the names of destinations.",
                    "Remove the property, and name the destination as its senders do."),
            new Rule(
                    List.of("jndiParams"),
                    "The destination is looked up in this server, not in that JNDI context.",
                    "Remove the property, or add connectionFactoryLookup to keep the bean on its Artemis."));

    private record Rule(List<String> properties, String consequence, String fix) {}

    private IgnoredProperties() {}

    /** Leaves out the value of each property, which can hold a password. */
    static List<Finding> of(String bean, Map<String, String> properties) {
        if (isSet(properties, "jndiParams") && isSet(properties, "connectionFactoryLookup")) {
            return List.of(); // Artemis's adapter keeps this bean.
        }
        return RULES.stream()
                .flatMap(rule -> rule.properties().stream()
                        .filter(name -> isSet(properties, name))
                        .map(name -> new Finding(bean, name, rule.consequence(), rule.fix())))
                .toList();
    }

    private static boolean isSet(Map<String, String> properties, String name) {
        String value = properties.getOrDefault(name, "").strip();
        return !value.isEmpty() && !value.equalsIgnoreCase("false");
    }
}
