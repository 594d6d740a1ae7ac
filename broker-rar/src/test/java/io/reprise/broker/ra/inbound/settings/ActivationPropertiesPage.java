package io.reprise.broker.ra.inbound.settings;

import static java.util.stream.Collectors.joining;

import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.ra.inbound.settings.ActivationProperty.Support;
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

                ## Most used

                A bean needs only its destination. These are the usual additions:

                | To | Set |
                |---|---|
                | Name the [queue or topic](../jakarta-messaging.md#a-beans-destination) | `destinationLookup` or `destination`, and `destinationType` |
                | Process more or fewer messages at once | `maxSession` |
                | [Work off a backlog faster](../tuning.md#making-a-bean-faster) | `maxUnconfirmedMessages`, `maxMessagesPerTransaction` |
                | Receive only some messages | `messageSelector` |
                | Keep a topic's messages while the bean is undeployed | `subscriptionDurability=Durable`, `subscriptionName` |
                | Create the queue, and fill it from topics | `autoCreate`, `subscriptions` |
                | Use [a team's VPN](../security.md#a-vpn-for-each-team) | `vpn` |
                | [Limit the attempts](../redelivery.md#limits-and-delays) at a message | `maxRedelivery` |
                | [Wait out an outage](../redelivery.md#outages), or [reject a malformed message](../redelivery.md#rejecting-a-message) | `outageExceptions`, `rejectExceptions` |
                | Commit rows and messages [without XA](../shared-transactions.md) | `sharedDataSource` |

                ## All properties

                %s
                These are accepted for compatibility, and have no effect on Reprise: %s.
                """.formatted(
                        table.withLast(
                                "Rarely needed",
                                "prefetch",
                                "stopTimeout",
                                "setupAttempts",
                                "setupInterval",
                                "reconnectInterval",
                                "connectionFactoryLookup",
                                "useDLQ",
                                "dLQMaxResent",
                                "dLQJNDIName",
                                "partitionCount"),
                        String.join(", ", ignored));
    }
}
