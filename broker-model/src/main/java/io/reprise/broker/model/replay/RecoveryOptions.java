package io.reprise.broker.model.replay;

import io.reprise.broker.model.forwarding.SinceLevel;

/**
 * How a recovery redoes the work.
 *
 * @param dropSends whether to drop what a consumer sends in a redone transaction, because it was sent the first time
 * @param parallel whether consumers work at the same time, which is right only for independent messages
 * @param acceptGap whether to continue although some of the work cannot be redone
 * @param ratePerSecond the most messages per second and endpoint; 0 for no limit
 */
@SinceLevel(3)
public record RecoveryOptions(boolean dropSends, boolean parallel, boolean acceptGap, int ratePerSecond) {

    /** One transaction at a time, with its sends. */
    public static final RecoveryOptions DEFAULT = new RecoveryOptions(false, false, false, 0);

    /** One transaction at a time, without its sends. */
    public static final RecoveryOptions DROP_SENDS = new RecoveryOptions(true, false, false, 0);
}
