package io.reprise.broker.ra.inbound.destination;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import java.util.ArrayList;
import java.util.List;

/**
 * The destination that an activation consumes from.
 *
 * @param kind queue or topic endpoint
 * @param endpointName the endpoint's name; for a shared temporary subscription, the name by which it is shared; empty
 *     for other temporary subscriptions and for live subscribers
 * @param subscriptions the topic filters of a queue, or the single topic of a topic endpoint
 * @param createdIfMissing true for a queue with {@code autoCreate}, and for every durable subscription [JMS 3.1 §4.2.3]
 * @param source where the messages come from
 * @param origin where the name comes from
 */
public record ResolvedDestination(
        String vpnName,
        EndpointKind kind,
        String endpointName,
        List<TopicFilter> subscriptions,
        boolean createdIfMissing,
        Source source,
        Origin origin) {

    public enum Origin {
        /** A plain name, or one of this adapter's administered objects. */
        NAMED,
        /** Another provider's object, which the application server created from a declaration. */
        DECLARED,
        /** A name that JNDI does not know. It is looked up again before each bind, because it may be bound later. */
        GUESSED
    }

    public boolean guessed() {
        return origin == Origin.GUESSED;
    }

    public boolean declared() {
        return origin == Origin.DECLARED;
    }

    public enum Source {
        /** A queue, or the topic endpoint of a durable subscription. */
        ENDPOINT,
        /** A private topic endpoint that exists while the activation does. */
        TEMPORARY,
        /** A shared topic endpoint that exists while it has consumers. */
        SHARED_TEMPORARY,
        /** A live subscription, without an endpoint. */
        LIVE
    }

    public boolean isSameAs(ResolvedDestination other) {
        return kind == other.kind
                && endpointName.equals(other.endpointName)
                && subscriptions.equals(other.subscriptions);
    }

    public boolean isSubscription(String vpn, EndpointView view) {
        return source == Source.ENDPOINT
                && kind == EndpointKind.TOPIC_ENDPOINT
                && kind == view.kind()
                && vpnName.equals(vpn)
                && endpointName.equals(view.name())
                && subscriptions.equals(view.subscriptions());
    }

    public String displayName() {
        return endpointName.isEmpty() ? topic().text() : endpointName;
    }

    public TopicFilter topic() {
        return subscriptions.get(0);
    }

    @Override
    public String toString() {
        String description = switch (source) {
            case ENDPOINT -> kind.text() + " '" + endpointName + "'";
            case TEMPORARY -> "topic '" + topic().text() + "'";
            case SHARED_TEMPORARY -> "topic '" + topic().text() + "' with shared subscription '" + endpointName + "'";
            case LIVE -> "topic '" + topic().text() + "' live";
        };
        return description + " of VPN '" + vpnName + "'";
    }

    /** Returns the warnings from parsing, plus those for settings that do not apply to this kind of destination. */
    public List<String> warnings(ActivationSettings settings) {
        List<String> warnings = new ArrayList<>(settings.remarks());
        if (kind == EndpointKind.QUEUE
                && (settings.subscription().durable() || settings.subscription().shared())) {
            warnings.add("subscriptionDurability and shareSubscriptions are ignored: the destination is a queue");
        }
        if (source != Source.ENDPOINT
                && (settings.endpoint().accessType().isPresent()
                        || settings.endpoint().deadMessageQueue().isPresent())) {
            warnings.add("accessType and dLQJNDIName are ignored: the subscription is not durable");
        }
        return warnings;
    }
}
