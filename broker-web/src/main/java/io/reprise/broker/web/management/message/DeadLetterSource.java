package io.reprise.broker.web.management.message;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.MessageView;
import java.util.Optional;

/** The two fields that name the endpoint on which a message failed. */
final class DeadLetterSource {
    static final String NAME = "deathEndpointName";
    static final String TYPE = "deathEndpointType";

    private static final String QUEUE = "queue";
    private static final String TOPIC_ENDPOINT = "topicEndpoint";

    private DeadLetterSource() {}

    static String typeOf(MessageView message) {
        return text(message.deathEndpointKind());
    }

    static String text(Optional<EndpointKind> kind) {
        return kind.map(each -> each == EndpointKind.QUEUE ? QUEUE : TOPIC_ENDPOINT)
                .orElse("");
    }

    /** Each argument is empty for any value. Throws {@code INVALID_PARAMETER} for an unknown type, or a type without a name. */
    static DeadLetterFilter filter(String name, String type, String groupId) {
        return new DeadLetterFilter(
                name,
                groupId,
                switch (type) {
                    case "" -> Optional.empty();
                    case QUEUE -> Optional.of(EndpointKind.QUEUE);
                    case TOPIC_ENDPOINT -> Optional.of(EndpointKind.TOPIC_ENDPOINT);
                    default ->
                        throw BrokerException.refused(
                                ErrorCode.INVALID_PARAMETER, TYPE, "'" + type + "'", QUEUE + ", " + TOPIC_ENDPOINT);
                });
    }
}
