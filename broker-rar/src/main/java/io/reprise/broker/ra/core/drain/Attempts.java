package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.transfer.Transfers;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the latest attempts to move one destination have shown. It is kept only in memory. Not thread-safe. */
final class Attempts {
    private static final int MAX_SKIPPED = 500;
    private static final Set<ErrorCode> OF_THE_MESSAGE = EnumSet.of(
            ErrorCode.PARSE_ERROR,
            ErrorCode.INVALID_PARAMETER,
            ErrorCode.INVALID_TOPIC,
            ErrorCode.NOT_SUPPORTED,
            ErrorCode.MESSAGE_TOO_BIG,
            ErrorCode.CORRUPT_BODY);

    private final Set<Long> skipped = new HashSet<>();
    private String skipReason = "";
    private String refusal = "";
    private @Nullable SizeLimit exceededLimit;
    private String excess = "";
    private int batchSize = Transfers.MAX_BATCH;

    int batchSize() {
        return batchSize;
    }

    /** Returns the ids of the messages that cannot be converted. */
    Set<Long> skipped() {
        return skipped;
    }

    String skipReason() {
        return skipReason;
    }

    /** Returns why the last attempt moved nothing; empty after a success. */
    String refusal() {
        return refusal;
    }

    /** Leaves a message behind. Throws the cause instead if the message is not at fault, or too many are. */
    void skip(long id, BrokerException cause) {
        if (!OF_THE_MESSAGE.contains(cause.code()) || skipped.size() == MAX_SKIPPED) {
            throw cause;
        }
        skipped.add(id);
        skipReason = describe(id, cause);
    }

    static String describe(long id, BrokerException cause) {
        return "Message " + id + " cannot be converted: " + cause.getMessage();
    }

    /** Stops at a message that is too large, so that it keeps its place. */
    void stop(SizeLimit limit, SizeLimit.Exceeded cause) {
        exceededLimit = limit;
        excess = String.valueOf(cause.getMessage());
    }

    /** Returns why the move has stopped, unless the target's settings have changed since. */
    Optional<String> stopReason(SizeLimit limit) {
        return limit.equals(exceededLimit) ? Optional.of(excess) : Optional.empty();
    }

    void succeeded() {
        refusal = "";
        batchSize = Math.min(4 * batchSize, Transfers.MAX_BATCH);
    }

    /** A single message may still fit. */
    void refused(String reason) {
        refusal = reason;
        batchSize = 1;
    }
}
