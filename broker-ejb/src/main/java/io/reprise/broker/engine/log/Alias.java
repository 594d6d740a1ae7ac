package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Links a moved or copied message to the original. The message has its own id, so that each id has one location, but shares the
 * original's body [LOG.md L13].
 *
 * @param rootMsgId the id under which the message was published; the commit that published it holds the body
 * @param dead whether the message is dead-lettered; false after a retry, even to another dead message queue
 * @param sourceId the endpoint that it was dead-lettered from, to which a retry returns it
 * @param sourceName that endpoint's name at the time, for display
 * @param firstDeath the first dead-lettering, which later ones do not overwrite; null for a copy from the replay log
 * @param failure the consumer's last exception, while the message is dead-lettered; null if unknown
 * @param earlierSourceIds the endpoints that it was dead-lettered from before {@code sourceId}, the original source first
 */
public record Alias(
        long rootMsgId,
        boolean dead,
        long sourceId,
        String sourceName,
        @Nullable DeadLetterEvent firstDeath,
        @Nullable DeliveryFailure failure,
        List<Long> earlierSourceIds) {

    public Alias(long rootMsgId, boolean dead, long sourceId, String sourceName, @Nullable DeadLetterEvent firstDeath) {
        this(rootMsgId, dead, sourceId, sourceName, firstDeath, null);
    }

    public Alias(
            long rootMsgId,
            boolean dead,
            long sourceId,
            String sourceName,
            @Nullable DeadLetterEvent firstDeath,
            @Nullable DeliveryFailure failure) {
        this(rootMsgId, dead, sourceId, sourceName, firstDeath, failure, List.of());
    }

    /** Links a message that has never been dead-lettered. */
    public static Alias ofCopy(long rootMsgId, long endpointId, String endpointName) {
        return new Alias(rootMsgId, false, endpointId, endpointName, null);
    }

    /**
     * Returns whether the source endpoint is itself a dead message queue of this message. Earlier versions did not
     * store the endpoints before it.
     */
    public boolean hasEarlierSource() {
        return firstDeath != null && (!earlierSourceIds.isEmpty() || !sourceName.equals(firstDeath.endpointName()));
    }

    /** Returns where the recovery began that dead-lettered the message instead of redoing it, or 0. */
    public long recoveryCommitNo() {
        return firstDeath == null ? 0 : firstDeath.recoveryCommitNo();
    }

    /** Returns the dead-letter details that consumers see, or null once the message is back on its original source. */
    public @Nullable DeadLetter deadLetter() {
        return firstDeath != null && (dead || hasEarlierSource())
                ? new DeadLetter(
                        firstDeath.reason(),
                        firstDeath.endpointName(),
                        firstDeath.timeMillis(),
                        firstDeath.deliveries())
                : null;
    }
}
