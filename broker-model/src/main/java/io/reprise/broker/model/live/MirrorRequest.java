package io.reprise.broker.model.live;

import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request for a {@link MirrorSubscription}. Immutable.
 *
 * @param filters one or more filters from {@link TopicFilter#ofDirectSubscriber}
 * @param after the last position of an earlier subscription with the same filters, or null to start with all snapshots
 * @param conflation if positive, only the newest change of each subject is delivered in each interval of this length
 * @param bufferMessages the number of changes that may wait. A subscriber that is further behind gets only the newest change of each subject
 * @param clientName the name shown to administrators
 */
public record MirrorRequest(
        List<TopicFilter> filters,
        @Nullable MirrorPosition after,
        Duration conflation,
        int bufferMessages,
        String clientName) {
    public MirrorRequest {
        filters = List.copyOf(filters);
        LiveRequest.check(filters, conflation, bufferMessages, LiveRequest.DEFAULT_BUFFER_BYTES);
    }

    /** Returns a request with the default buffer. */
    public static MirrorRequest of(
            List<TopicFilter> filters, @Nullable MirrorPosition after, Duration conflation, String clientName) {
        return new MirrorRequest(filters, after, conflation, LiveRequest.DEFAULT_BUFFER_MESSAGES, clientName);
    }
}
