package io.reprise.broker.model.management;

import io.reprise.broker.model.endpoint.EndpointKind;
import java.util.Locale;

/**
 * What one endpoint would do with a guaranteed message on a topic.
 *
 * @param subscription the filter that decides it; empty if the topic names the queue
 * @param divertedTo the topic to which a divert takes the message on its way here; empty if there is none
 * @param description the outcome and its reason, as an English sentence
 */
public record RouteView(
        EndpointKind kind,
        String endpointName,
        Outcome outcome,
        String subscription,
        String divertedTo,
        String description) {

    /** The outcomes, from the best to the worst. */
    public enum Outcome {
        RECEIVES,
        /** The selector of the endpoint or of a divert decides. */
        CONDITIONAL,
        /** It subscribes to the topic, but is full or has ingress disabled. */
        REFUSES,
        /** It subscribes to the topic, but an exception or an exclusive divert keeps the message away. */
        EXCLUDED,
        /** A filter would match but for white space at its start or end. */
        NEAR_MISS;

        /** Returns the value used in the management API. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
