package io.reprise.broker.model.replay;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.forwarding.SinceLevel;
import java.util.List;

/**
 * What a recovery would redo.
 *
 * @param warnings sentences on what could make the result differ from the original
 */
@SinceLevel(3)
public record RecoveryPreview(
        List<Part> endpoints,
        List<String> warnings,
        @SinceLevel(value = 4, optional = true) List<RecoveryRisk> risks) {
    /** A preview without risks. */
    public RecoveryPreview(List<Part> endpoints, List<String> warnings) {
        this(endpoints, warnings, List.of());
    }

    /**
     * The counts of one endpoint.
     *
     * @param missingMsgs the consumed messages that the log lacks, including erased ones
     * @param gap why the recovery needs {@link RecoveryOptions#acceptGap}; empty if it does not
     */
    @SinceLevel(3)
    public record Part(EndpointKind kind, String name, long redoMsgs, long waitingMsgs, long missingMsgs, String gap) {}
}
