package io.reprise.broker.web.definition;

import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.spi.BrokerSpi;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The consumers that a planned deletion affects: those of the deleted endpoint, or of the endpoint that loses a subscription.
 *
 * @param names the first {@link #MAX_NAMES} different ones
 */
record BoundConsumers(int count, List<String> names) {
    private static final int MAX_NAMES = 10;

    /** Returns them by each such deletion. A plan lists an endpoint's subscriptions right after it. */
    static Map<PlannedChange, BoundConsumers> of(List<PlannedChange> changes, BrokerSpi broker) {
        // A queue and a topic endpoint can have one name, which makes the changes of their subscriptions equal.
        Map<PlannedChange, BoundConsumers> found = new IdentityHashMap<>();
        Optional<EndpointKind> endpoint = Optional.empty();
        Optional<BoundConsumers> consumers = Optional.empty();
        for (PlannedChange change : changes) {
            boolean isSubscription = change.collection().equals(DefinitionNames.SUBSCRIPTIONS);
            if (!isSubscription) {
                endpoint = kindOf(change);
                consumers = Optional.empty();
            }
            if (change.action() == PlannedAction.DELETE && endpoint.isPresent()) {
                if (consumers.isEmpty()) {
                    String name = isSubscription ? change.owner() : change.name();
                    consumers = Optional.of(read(broker, change.vpn(), endpoint.orElseThrow(), name));
                }
                found.put(change, consumers.orElseThrow());
            }
        }
        return found;
    }

    private static Optional<EndpointKind> kindOf(PlannedChange change) {
        return Stream.of(EndpointKind.values())
                .filter(kind -> DefinitionNames.collection(kind).equals(change.collection()))
                .findFirst();
    }

    private static BoundConsumers read(BrokerSpi broker, String vpn, EndpointKind kind, String name) {
        try {
            List<FlowView> flows = broker.administration(vpn).flows(kind, name);
            return new BoundConsumers(
                    flows.size(),
                    flows.stream()
                            .map(FlowView::clientName)
                            .distinct()
                            .limit(MAX_NAMES)
                            .toList());
        } catch (BrokerException refusal) {
            if (refusal.code() != ErrorCode.NOT_FOUND) {
                throw refusal;
            }
            return new BoundConsumers(0, List.of()); // It was deleted after the plan was made.
        }
    }
}
