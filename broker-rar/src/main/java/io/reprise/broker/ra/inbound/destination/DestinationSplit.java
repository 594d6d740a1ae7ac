package io.reprise.broker.ra.inbound.destination;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.inbound.settings.ActivationProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the ways in which messages for a bean's destination can end up in Artemis, where the bean will not see them. In replace mode, {@code FactoryAlarms} reports the factories. */
public final class DestinationSplit {
    private static final String KEEP_ON_ARTEMIS = "keep the bean on Artemis (see docs/migrating.md)";

    private DestinationSplit() {}

    /** Returns each way with its fix, or an empty text if there is none. */
    public static String describe(
            ResolvedDestination destination, Optional<ActivationProperty> otherBroker, ArtemisSnapshot artemis) {
        boolean queue = destination.kind() == EndpointKind.QUEUE;
        String name = ArtemisNames.withoutPrefix(
                queue ? destination.endpointName() : destination.topic().text());
        List<String> causes = new ArrayList<>();
        otherBroker.ifPresent(property -> causes.add("Its " + property.key()
                + " points at another broker: remove the property, or " + KEEP_ON_ARTEMIS + "."));
        ArtemisSnapshot.Destination artemisDestination = (queue ? artemis.queues() : artemis.topics()).get(name);
        if (artemisDestination != null && !artemisDestination.bridged()) {
            causes.addAll(routesTo(name, artemisDestination, artemis));
        }
        return causes.isEmpty()
                ? ""
                : "The bean consumes " + destination + " from Reprise. " + String.join(" ", causes);
    }

    private static List<String> routesTo(
            String name, ArtemisSnapshot.Destination artemisDestination, ArtemisSnapshot artemis) {
        if (artemisDestination.remote()) {
            return List.of("The server declares it on a remote Artemis: add a jms-bridge, or " + KEEP_ON_ARTEMIS + ".");
        }
        List<String> routes = new ArrayList<>();
        if (!artemis.replaced() && !artemis.serverFactories().isEmpty()) {
            routes.add("Senders reach Artemis through " + String.join(", ", artemis.serverFactories())
                    + ": install with reprise.mode=replace.");
        }
        if (artemisDestination.messages() > 0) {
            routes.add("Messages waiting in Artemis: " + artemisDestination.messages()
                    + "; move them with 'reprise migrate drain', or keep forwarding them with reprise-bridge.cli and reprise.bridge.destination="
                    + name + ".");
        }
        return routes;
    }
}
