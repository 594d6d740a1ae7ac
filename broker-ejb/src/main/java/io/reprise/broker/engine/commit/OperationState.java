package io.reprise.broker.engine.commit;

import java.util.EnumSet;
import java.util.Set;

/** The state of an operation [LOG.md L5]; see docs/reference/state-machine.md. */
public enum OperationState {
    /** The operation waits for the {@link Committer}, and its caller may still withdraw it. */
    QUEUED,
    /** The committer has taken the operation. A caller that times out now gets an unknown outcome. */
    TAKEN,
    /** The outcome is known. */
    SETTLED;

    public Set<OperationState> next() {
        return switch (this) {
            case QUEUED -> EnumSet.of(TAKEN, SETTLED);
            case TAKEN -> EnumSet.of(SETTLED);
            case SETTLED -> EnumSet.noneOf(OperationState.class);
        };
    }
}
