package io.reprise.broker.model.search;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;

/**
 * Asks for one page of the messages that match a selector.
 *
 * @param selector a message selector, such as {@code JMSCorrelationID = 'order-1'}; empty for all messages
 * @param fromMsgId where to start, exclusive; {@link SearchProgress#lastMsgId} for the next page
 * @param limit 1–1,000
 * @param timeLimit after this time the search returns what it has found. It always examines at least one message
 */
public record MessageSearch(String selector, long fromMsgId, int limit, Duration timeLimit) {

    public static final Duration DEFAULT_TIME_LIMIT = Duration.ofSeconds(5);
    private static final int MAX_LIMIT = 1_000;

    public MessageSearch {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "page size for a search", limit, "1 to " + MAX_LIMIT);
        }
    }
}
