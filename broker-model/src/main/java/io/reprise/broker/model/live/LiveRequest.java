package io.reprise.broker.model.live;

import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.List;

/**
 * A request for a live subscription, which receives a topic's messages without a queue. Immutable.
 *
 * @param filters one or more filters from {@link TopicFilter#ofDirectSubscriber}; a message that matches several is
 *     delivered once
 * @param start selects the initial messages
 * @param conflation if positive, only the newest message of each topic is delivered in each interval of this length
 * @param bufferMessages the maximum number of buffered messages. On overflow the oldest direct messages are dropped; if
 *     a guaranteed message does not fit, the subscriber catches up from the history
 * @param bufferBytes the same limit in bytes, measured as for quotas; a single message always fits
 * @param clientName the name shown to administrators
 */
public record LiveRequest(
        List<TopicFilter> filters,
        LiveStart start,
        Duration conflation,
        int bufferMessages,
        long bufferBytes,
        String clientName) {
    public static final int DEFAULT_BUFFER_MESSAGES = 1_000;
    public static final long DEFAULT_BUFFER_BYTES = 4_000_000;

    public LiveRequest {
        filters = List.copyOf(filters);
        check(filters, conflation, bufferMessages, bufferBytes);
    }

    static void check(List<TopicFilter> filters, Duration conflation, int bufferMessages, long bufferBytes) {
        if (filters.isEmpty()) {
            throw new IllegalArgumentException("no filter");
        }
        if (conflation.isNegative()) {
            throw new IllegalArgumentException("conflation " + conflation + ", allowed 0 or more");
        }
        if (bufferMessages < 1 || bufferBytes < 1) {
            throw new IllegalArgumentException("buffer of " + bufferMessages + " messages, " + bufferBytes + " B");
        }
    }

    /** Returns a request with the default buffer limits and no conflation. */
    public static LiveRequest of(List<TopicFilter> filters, LiveStart start, String clientName) {
        return new LiveRequest(
                filters, start, Duration.ZERO, DEFAULT_BUFFER_MESSAGES, DEFAULT_BUFFER_BYTES, clientName);
    }
}
