package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a moved message stands for: it has an id of its own, so that one id is in one place, and the body of the message it was
 * first [LOG.md L13].
 *
 * @param rootMsgId the id it was published under, whose entry has the body
 * @param dead whether it lies on a dead message queue; false once it was retried, even to another such queue
 * @param home the id of the endpoint it died on, to which a retry brings it
 * @param homeName that endpoint's name then, for people
 * @param first its first death, kept through later ones [spec 4.3]; null if it never died: a copy from the replay log
 * @param failure what its consumer last threw, while it is dead; null if unknown
 * @param earlierHomes ids of the endpoints that it was dead-lettered from before {@code home}, the original source first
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

    /** Whether {@code home} is itself a dead message queue of this message. Earlier releases did not store the endpoints before it. */
    public boolean hasEarlierHome() {
        return first != null && (!earlierHomes.isEmpty() || !homeName.equals(first.endpointName()));
    }

    /** What the message tells of its death; null once it is back on its original source. */
    public @Nullable DeadLetter deadLetter() {
        return first != null && (dead || hasEarlierHome())
                ? new DeadLetter(first.reason(), first.endpointName(), first.timeMillis(), first.deliveries())
                : null;
    }
}
