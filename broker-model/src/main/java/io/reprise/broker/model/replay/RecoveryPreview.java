package io.reprise.broker.model.replay;

import io.reprise.broker.model.endpoint.EndpointKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a recovery would redo.
 *
 * @param warnings sentences on what could make the result differ from the original
 * @param estimatedTime how long the redo would take; empty if the VPN's owner has not timed a transaction of each endpoint
 */
public record RecoveryPreview(
        List<Part> endpoints, List<String> warnings, List<RecoveryRisk> risks, Optional<Duration> estimatedTime) {

    /**
     * The counts of one endpoint.
     *
     * @param missingMsgs the consumed messages that the log lacks, including erased ones
     * @param gap why the recovery needs {@link RecoveryOptions#acceptGap}; empty if it does not
     */
    public record Part(EndpointKind kind, String name, long redoMsgs, long waitingMsgs, long missingMsgs, String gap) {}
}
