package io.reprise.broker.ra.inbound;

/** Generates docs/reference/activation-properties.md from {@link ActivationProperty}. */
final class ActivationPropertiesPage {
    private ActivationPropertiesPage() {}

    static String text() {
        StringBuilder page = new StringBuilder("""
                # Activation properties

                Generated from `ActivationProperty`; do not edit. The effective values are in the server's log. WildFly drops unknown
                names with a warning.

                Invalid values do not fail the deployment, because that would abort the server's boot. The bean receives nothing, an error
                is logged, the `adapter` health check is down and the alarm `activation-invalid` names the properties. Mistakes that Artemis
                tolerates, such as `subscriptionDurability=Durable` on a queue, only cause a warning.

                | Name | Allowed | Default | Aliases | Meaning |
                |---|---|---|---|---|
                """);
        for (ActivationProperty property : ActivationProperty.values()) {
            page.append("| `")
                    .append(property.key())
                    .append("` | ")
                    .append(property.allowed())
                    .append(" | ")
                    .append(property.defaultText())
                    .append(" | ")
                    .append(String.join(", ", property.aliases()))
                    .append(" | ")
                    .append(property.text())
                    .append(" |\n");
        }
        return page.toString();
    }
}
