package io.reprise.broker.model.management;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.Optional;

/**
 * Narrows a query to the dead letters of one source or group. With neither, it matches every message on the endpoint.
 *
 * @param source the name of the endpoint on which they failed; empty for any
 * @param groupId the id of their {@linkplain DeadLetterGroup line or text}; empty for any
 * @param sourceKind tells a queue from a topic endpoint of the same name; empty for both. It needs a {@code source}
 */
public record DeadLetterFilter(String source, String groupId, Optional<EndpointKind> sourceKind) {
    public static final DeadLetterFilter NONE = new DeadLetterFilter("", "");

    public DeadLetterFilter {
        if (source.isEmpty() && sourceKind.isPresent()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "type of the source endpoint",
                    "given alone",
                    "together with its name");
        }
    }

    public DeadLetterFilter(String source, String groupId) {
        this(source, groupId, Optional.empty());
    }

    public DeadLetterFilter withGroupId(String id) {
        return new DeadLetterFilter(source, id, sourceKind);
    }
}
