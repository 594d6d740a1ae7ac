package io.reprise.broker.model.publish;

/**
 * Identifies a one-phase commit, so that its outcome can be {@linkplain WorkUnit#resolving found} later [LOG.md L25]. A
 * <em>channel</em> is a series of tickets, used for one commit after another. A VPN remembers only the latest commit of
 * each. A caller therefore reuses a channel only once it knows that commit's outcome.
 *
 * @param channel the random id of the series, which one transaction uses at a time
 * @param sequence even, and rising within the channel
 */
public record CommitTicket(long channel, long sequence) {
    /** Returns the channel's next ticket. Sequences follow the clock, so they are comparable across channels. */
    public CommitTicket next(long nowMillis) {
        return new CommitTicket(channel, Math.max(sequence + 2, 2 * nowMillis));
    }
}
