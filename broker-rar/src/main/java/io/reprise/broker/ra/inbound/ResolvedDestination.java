package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/**
 * Where an activation consumes.
 *
 * @param vpnName the VPN
 * @param kind queue or topic endpoint
 * @param endpointName the endpoint's name; of a temporary one what consumers share it by, else empty; of a live subscriber empty
 * @param subscriptions what it shall attract; the one topic of a topic endpoint
 * @param createdIfMissing whether it is created: a queue by {@code autoCreate}, a durable subscription always [JMS 3.1 §4.2.3]
 * @param source what messages come from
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

    /** Where the name of a destination comes from. */
    enum Origin {
        /** A plain name, or one of this adapter's administered objects. */
        NAMED,
        /** Another provider's object, which the application server created from a declaration. */
        DECLARED,
        /** The last part of an unbound JNDI name. It is looked up again before each bind, because it may be bound later. */
        GUESSED
    }

    boolean guessed() {
        return origin == Origin.GUESSED;
    }

    boolean declared() {
        return origin == Origin.DECLARED;
    }

    /** What an activation's messages come from. */
    enum Source {
        /** A queue, or the topic endpoint of a durable subscription. */
        ENDPOINT,
        /** A topic endpoint of its own, while it is active. */
        TEMPORARY,
        /** A topic endpoint that consumers share while there are any. */
        SHARED_TEMPORARY,
        /** The live side. */
        LIVE
    }

    boolean isSameAs(ResolvedDestination other) {
        return kind == other.kind
                && endpointName.equals(other.endpointName)
                && subscriptions.equals(other.subscriptions);
    }

    /** What administrators see of it. */
    String shownName() {
        return endpointName.isEmpty() ? topic().text() : endpointName;
    }

    /** The one topic. */
    TopicFilter topic() {
        return subscriptions.get(0);
    }

    @Override
    public String toString() {
        String what = switch (source) {
            case ENDPOINT -> kind.text() + " '" + endpointName + "'";
            case TEMPORARY -> "topic '" + topic().text() + "'";
            case SHARED_TEMPORARY -> "topic '" + topic().text() + "' with shared subscription '" + endpointName + "'";
            case LIVE -> "topic '" + topic().text() + "' live";
        };
        return what + " of VPN '" + vpnName + "'";
    }
}
