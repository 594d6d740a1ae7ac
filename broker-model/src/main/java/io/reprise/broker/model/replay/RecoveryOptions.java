package io.reprise.broker.model.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/**
 * How a recovery redoes the work.
 *
 * @param dropSends whether to drop what a consumer sends in a redone transaction, because it was sent the first time
 * @param parallel whether consumers work at the same time, which is right only for independent messages
 * @param acceptGap whether to continue although some of the work cannot be redone
 * @param ratePerSecond the most messages per second and endpoint; 0 for no limit
 * @param batchSize the most consecutive messages that beans redo in one transaction; 0 for no batches, to which 1 is normalised
 */
public record RecoveryOptions(
        boolean dropSends, boolean parallel, boolean acceptGap, int ratePerSecond, int batchSize) {

    /** The largest {@link #batchSize}. */
    public static final int MAX_BATCH_SIZE = 1_000;

    /** One transaction at a time, without its sends. The management API and the command use this by default. */
    public static final RecoveryOptions DROP_SENDS = new RecoveryOptions(true, false, false, 0);

    /** One transaction at a time, with its sends. Their receivers get them a second time. */
    public static final RecoveryOptions KEEP_SENDS = new RecoveryOptions(false, false, false, 0);

    /** @throws BrokerException if the batch size is out of range, or is combined with {@code parallel} */
    public RecoveryOptions {
        if (batchSize < 0 || batchSize > MAX_BATCH_SIZE) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "batchSize", Integer.toString(batchSize), "1–" + MAX_BATCH_SIZE);
        }
        batchSize = batchSize == 1 ? 0 : batchSize;
        if (parallel && batchSize > 0) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    "A recovery cannot be both parallel and in batches, because batches keep the order");
        }
    }

    /** Options without batches. */
    public RecoveryOptions(boolean dropSends, boolean parallel, boolean acceptGap, int ratePerSecond) {
        this(dropSends, parallel, acceptGap, ratePerSecond, 0);
    }

    /** Returns these options with another {@link #batchSize}. */
    public RecoveryOptions inBatchesOf(int messages) {
        return new RecoveryOptions(dropSends, parallel, acceptGap, ratePerSecond, messages);
    }
}
