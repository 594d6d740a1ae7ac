package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.EndpointNames;
import java.util.List;
import java.util.stream.Stream;

/** Looks up the endpoints of a restore point or a pause. */
public final class ChosenEndpoints {
    private ChosenEndpoints() {}

    /** Throws {@code NOT_FOUND} for an unknown name, and {@code REPLAY_TEMPORARY_ENDPOINT} for that of a temporary endpoint. */
    public static List<EndpointConfig> resolve(VpnCore core, EndpointNames names) {
        if (!names.leftOutQueues().isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    "A queue can be left out only of a recovery, or of an application's restore point");
        }
        if (names.equals(EndpointNames.ALL)) {
            return core.directory().all().stream()
                    .filter(endpoint -> !endpoint.isTemporary())
                    .toList();
        }
        return Stream.concat(
                        names.queues().stream().map(name -> core.endpoint(EndpointKind.QUEUE, name)),
                        names.topicEndpoints().stream().map(name -> core.endpoint(EndpointKind.TOPIC_ENDPOINT, name)))
                .map(ChosenEndpoints::requireDurable)
                .toList();
    }

    /** Replaces each alias with the name of its endpoint. */
    public static EndpointNames canonical(VpnCore core, EndpointNames names) {
        return namesOf(names.equals(EndpointNames.ALL) ? List.of() : resolve(core, names));
    }

    /** Returns the canonical names without some queues, of which a deleted one must be among the names. Throws if that leaves none. */
    public static EndpointNames without(VpnCore core, EndpointNames names, List<String> queueNames) {
        List<String> leftOut = queueNames.stream()
                .map(name -> names.queues().contains(name) && core.directory().resolve(EndpointKind.QUEUE, name) == null
                        ? name
                        : core.endpoint(EndpointKind.QUEUE, name).name())
                .toList();
        EndpointNames rest = remove(canonical(core, remove(names, leftOut)), leftOut);
        if (rest.equals(EndpointNames.ALL) && !leftOut.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, "No endpoint remains without " + String.join(", ", leftOut));
        }
        return rest;
    }

    private static EndpointNames remove(EndpointNames names, List<String> queueNames) {
        return new EndpointNames(
                names.queues().stream()
                        .filter(name -> !queueNames.contains(name))
                        .toList(),
                names.topicEndpoints());
    }

    static EndpointNames namesOf(List<EndpointConfig> chosen) {
        return new EndpointNames(namesOf(chosen, EndpointKind.QUEUE), namesOf(chosen, EndpointKind.TOPIC_ENDPOINT));
    }

    private static List<String> namesOf(List<EndpointConfig> endpoints, EndpointKind kind) {
        return endpoints.stream()
                .filter(endpoint -> endpoint.kind() == kind)
                .map(EndpointConfig::name)
                .toList();
    }

    private static EndpointConfig requireDurable(EndpointConfig endpoint) {
        if (endpoint.isTemporary()) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_TEMPORARY_ENDPOINT, endpoint.label(), "it is temporary", "a durable endpoint");
        }
        return endpoint;
    }
}
