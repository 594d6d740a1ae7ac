package io.reprise.broker.ra.inbound;

import static java.util.stream.Collectors.joining;

import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.ra.inbound.ActivationProperty.Support;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Generates docs/reference/activation-properties.md from {@link ActivationProperty}. */
final class ActivationPropertiesPage {
    private ActivationPropertiesPage() {}

    static String text() {
        MarkdownTable table = new MarkdownTable("Name and aliases", "Allowed", "Default", "Meaning");
        List<String> ignored = new ArrayList<>();
        for (ActivationProperty property : ActivationProperty.values()) {
            String names = Stream.concat(Stream.of(property.key()), property.aliases().stream())
                    .collect(joining("`, `", "`", "`"));
            if (property.support() == Support.LEGACY) {
                ignored.add(names);
            } else {
                table.row(names, property.allowed(), property.defaultText(), property.text());
            }
        }
        return """
                # Activation properties

                Generated from `ActivationProperty`; do not edit. The effective values are in the server's log. WildFly drops unknown
                names with a warning.

                Invalid values do not fail the deployment, because that would abort the server's boot. The bean receives nothing, an error
                is logged, the `adapter` health check is down and the alarm `activation-invalid` names the properties. Mistakes that Artemis
                tolerates, such as `subscriptionDurability=Durable` on a queue, only cause a warning.

                %s
                These are accepted for compatibility, and have no effect on Reprise: %s.
                """.formatted(table, String.join(", ", ignored));
    }
}
