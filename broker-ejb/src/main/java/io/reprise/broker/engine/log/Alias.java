package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Links a moved or copied message to the original. The message has its own id, so that each id has one location, but
 * shares the original's body [LOG.md L13].
 *
 * @param rootMsgId the id under which the message was published; that entry holds the body
 * @param dead whether the message is dead-lettered; false after a retry, even to another dead message queue
 * @param sourceId the endpoint that it was dead-lettered from, to which a retry returns it
 * @param sourceName that endpoint's name at the time, for display
 * @param firstDeath the first dead-lettering, which later ones do not overwrite; null for a copy from the replay log
 * @param failure the consumer's last exception, while the message is dead-lettered; null if unknown
 * @param earlierSourceIds the endpoints that it was dead-lettered from before {@code sourceId}, the original source
 *     first
 */
public record Alias(
        long rootMsgId,
        boolean dead,
        long home,
        String homeName,
        @Nullable Death first,
        @Nullable DeliveryFailure failure,
        List<Long> earlierHomes) {

    public Alias(long rootMsgId, boolean dead, long home, String homeName, @Nullable Death first) {
        this(rootMsgId, dead, home, homeName, first, null);
    }

    public Alias(
            long rootMsgId,
            boolean dead,
            long home,
            String homeName,
            @Nullable Death first,
            @Nullable DeliveryFailure failure) {
        this(rootMsgId, dead, home, homeName, first, failure, List.of());
    }

    /**
     * Returns whether the source endpoint is itself a dead message queue of this message. Earlier releases did not
     * store the endpoints before it.
     */
    public boolean hasEarlierHome() {
        return first != null && (!earlierHomes.isEmpty() || !homeName.equals(first.endpointName()));
    }

    /** Returns the dead-letter details that consumers see, or null once the message is back on its original source. */
    public @Nullable DeadLetter deadLetter() {
        return first != null && (dead || hasEarlierHome())
                ? new DeadLetter(first.reason(), first.endpointName(), first.timeMillis(), first.deliveries())
                : null;
    }
}
