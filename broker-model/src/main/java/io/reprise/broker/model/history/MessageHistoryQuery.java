package io.reprise.broker.model.history;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.search.MessageSearch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Asks for the histories of the messages with an id. The factory methods ask for the first 100.
 *
 * @param resumeAt 0 for the first page, and otherwise {@link MessageHistoryPage#resumeAt}
 * @param limit 1–100
 * @param timeLimit how long to compare headers. Finding a broker's id and reading the events of the matches are not limited
 */
public record MessageHistoryQuery(Key key, String id, long resumeAt, int limit, Duration timeLimit) {

    private static final int MAX_LIMIT = 100;

    /** A header of this length may have been cut when it was recorded. */
    private static final int RECORDED_CHARACTERS = 256;

    /** Which of a message's ids must match. */
    public enum Key {
        CORRELATION_ID,
        /** The header that the publisher set. A leading {@code ID:} is ignored. */
        MESSAGE_ID,
        /** The broker's id on any endpoint as a number, or the replication group message id. */
        MSG_ID,
        /** Any of these, with or without the white space around it, as a person pastes it. */
        ANY,
        /** Every message matches, and the id is empty. */
        NONE
    }

    public MessageHistoryQuery {
        if (id.isEmpty() && key != Key.NONE) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, "id of a message", "empty", "any other text");
        }
        if (limit < 1 || limit > MAX_LIMIT) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "page size for message histories", limit, "1 to " + MAX_LIMIT);
        }
    }

    public static MessageHistoryQuery of(Key key, String id) {
        return new MessageHistoryQuery(key, id, 0, MAX_LIMIT, MessageSearch.DEFAULT_TIME_LIMIT);
    }

    public static MessageHistoryQuery correlationId(String id) {
        return of(Key.CORRELATION_ID, id);
    }

    public static MessageHistoryQuery messageId(String id) {
        return of(Key.MESSAGE_ID, id);
    }

    public static MessageHistoryQuery msgId(long id) {
        return of(Key.MSG_ID, Long.toString(id));
    }

    /** Asks for the most recently published messages. */
    public static MessageHistoryQuery latest() {
        return of(Key.NONE, "");
    }

    public static MessageHistoryQuery anyId(String id) {
        return of(Key.ANY, id);
    }

    /** Returns the query for the next page. */
    public MessageHistoryQuery resumingAt(long position) {
        return new MessageHistoryQuery(key, id, position, limit, timeLimit);
    }

    /** Returns the texts that a header may equal. */
    public List<String> spellings() {
        return key == Key.ANY && !id.isBlank()
                ? Stream.of(id, id.strip()).distinct().toList()
                : List.of(id);
    }

    /** Returns the kinds of id by which this query found a history; none if it asks for no id. */
    public List<Key> matchedBy(MessageHistory history) {
        if (key != Key.ANY) {
            return key == Key.NONE ? List.of() : List.of(key);
        }
        List<String> recorded = spellings().stream()
                .map(each -> each.substring(0, Math.min(each.length(), RECORDED_CHARACTERS)))
                .toList();
        String messageId = history.messageId().replaceFirst("^ID:", "");
        List<Key> kinds = new ArrayList<>();
        if (recorded.contains(history.correlationId())) {
            kinds.add(Key.CORRELATION_ID);
        }
        if (recorded.stream().anyMatch(each -> each.replaceFirst("^ID:", "").equals(messageId))) {
            kinds.add(Key.MESSAGE_ID);
        }
        if (kinds.isEmpty() || id.strip().equals(Long.toString(history.msgId()))) {
            kinds.add(Key.MSG_ID);
        }
        return List.copyOf(kinds);
    }
}
