package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import io.reprise.broker.model.spi.artemis.JndiPrefix;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the beans whose destination is not in JNDI, and means another queue or topic on Artemis. Any file can bind a name, so it reports last. */
final class UnboundNames {
    private final Set<String> bound = new HashSet<>();
    private final List<Use> uses = new ArrayList<>();

    private record Use(String file, String bean, String property, String name) {}

    void bind(String jndiName) {
        bound.add(relative(jndiName));
    }

    /** Notes the names that a server's configuration, or a deployment's file of destinations, binds. */
    void bindAllIn(Xml root) {
        Stream.of("jms-queue", "jms-topic", "external-jms-queue", "external-jms-topic")
                .flatMap(root::descendants)
                .flatMap(each -> Stream.concat(
                        each.words("entries").stream(),
                        each.all("entry").stream().map(Xml::name)))
                .forEach(this::bind);
        root.descendants("lookup").forEach(alias -> bind(alias.raw("name")));
        root.descendants("admin-object").forEach(object -> bind(object.raw("jndi-name")));
    }

    void bean(String file, String bean, Map<String, String> properties) {
        String lookup = properties.getOrDefault("destinationLookup", "");
        if (!lookup.isEmpty()) {
            uses.add(new Use(file, bean, "destinationLookup", lookup));
        } else if (Boolean.parseBoolean(properties.getOrDefault("useJNDI", "true"))) {
            uses.add(new Use(file, bean, "destination", properties.getOrDefault("destination", "")));
        }
    }

    void addTo(Report report) {
        for (Use use : uses) {
            String onArtemis = JndiPrefix.lastPartOf(use.name());
            String onReprise = JndiPrefix.removeFrom(use.name());
            if (!onArtemis.equals(onReprise) && !bound.contains(relative(use.name()))) {
                report.problem(
                        use.file(),
                        new Finding(
                                use.bean(),
                                use.property() + "=" + use.name(),
                                "None of the files binds this name in JNDI. The bean then uses '" + onArtemis
                                        + "' on Artemis, and '" + onReprise + "' on Reprise.",
                                "Set destination to the name that the senders use, and useJNDI to false."));
            }
        }
    }

    /** WildFly treats {@code java:/a}, {@code /a} and {@code a} as one name. */
    static String relative(String jndiName) {
        return jndiName.replaceFirst("^(java:)?/?", "");
    }
}
