package io.reprise.broker.engine.log;

import org.jspecify.annotations.Nullable;

/**
 * Identifies the message that an acknowledgement refers to.
 *
 * @param generation the number of the endpoint's backlog, by which an acknowledgement from before a replay is recognised [LOG.md L22]
 * @param sizeBytes the size that counts against the endpoint's quota
 */
public record AckRef(long endpointId, int generation, long msgId, int sizeBytes) {
    /** Compares the endpoint, generation and message id. The size is not part of the identity. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AckRef that
                && endpointId == that.endpointId
                && generation == that.generation
                && msgId == that.msgId;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * (31 * endpointId + generation) + msgId);
    }

    /**
     * Returns the number of the replay whose copies a backlog holds, or 0. The first generation is 1. Each replay adds
     * one generation for its copies and one for new messages.
     */
    public static int replayOf(int generation) {
        return generation % 2 == 0 ? generation / 2 : 0;
    }
}
