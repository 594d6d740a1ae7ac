package io.reprise.broker.ra.inbound.binding;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.management.WaitReason;
import java.util.Map;
import java.util.stream.Stream;

/** Explains, in an operator's terms, why a consumer of an endpoint is not active. */
record StandbyCause(EndpointAdministration endpoints, EndpointKind kind, String name) {
    static final String UNKNOWN = "the broker has not made it an active consumer";

    private static final Map<WaitReason, String> CAUSES = Map.of(
            WaitReason.EGRESS_DISABLED, "delivery from the endpoint is stopped (set egressEnabled=true to resume it)",
            WaitReason.STANDBY,
                    "another consumer is active on the exclusive endpoint (set accessType=non-exclusive to share it)",
            WaitReason.NO_PARTITION, "other consumers have all partitions of the queue");

    String describe() {
        try {
            return endpoints.endpointHealth(kind, name).waitReasons().stream()
                    .flatMap(reason -> Stream.ofNullable(CAUSES.get(reason)))
                    .findFirst()
                    .orElse(UNKNOWN);
        } catch (BrokerException unavailable) {
            return UNKNOWN;
        }
    }
}
