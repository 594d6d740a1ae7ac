package io.reprise.broker.web.management.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The messages of an endpoint in id order. A row's name is its message id. {@code search} is null when one message is read. */
public record MessageListing(
        EndpointMessages messages,
        EndpointCall call,
        boolean withContent,
        @Nullable SearchQuery search,
        DeadLetterFilter filter,
        boolean newestFirst)
        implements Listing {
    private static final String GROUP = "deadLetterGroupId";
    /** The highest id that a cursor can hold. */
    private static final long AFTER_NEWEST = 999_999_999_999_999_999L;
    /** Unlike a search, a list fills its page however long that takes. */
    private static final Duration UNLIMITED = Duration.ofDays(1);

    @Override
    public Columns columns() {
        return withContent ? MessageContentFields.addTo(searchableColumns(), true) : searchableColumns();
    }

    @Override
    public Columns searchableColumns() {
        return MessageRows.columns(call.collection(), call.maySeePayloads());
    }

    /** A damaged message is shown without its content, so that it can still be inspected. */
    @Override
    public Row loadDetails(Row row) {

        try {
            return messages.content(parseMsgId(row.name()))
                    .map(message -> MessageContentFields.addTo(row, message, true))
                    .orElse(row);
        } catch (BrokerException unreadable) {
            if (unreadable.code() != ErrorCode.CORRUPT_BODY) {
                throw unreadable;
            }
            return row;
        }
    }

    @Override
    public Batch readAfter(String afterName, int limit) {
        long fromMsgId = afterName.isEmpty() ? start() : parseMsgId(afterName);
        List<MessageView> views = isPlain()
                ? messages.after(fromMsgId, limit)
                : find(new MessageSearch("", fromMsgId, limit, UNLIMITED)).messages();
        return Batch.of(MessageRows.rows(call, views, messages), limit);
    }

    private long start() {
        return newestFirst ? AFTER_NEWEST : 0;
    }

    private boolean isPlain() {
        return !newestFirst && filter.equals(DeadLetterFilter.NONE);
    }

    private MessageMatches find(MessageSearch request) {
        return isPlain() ? messages.search(request) : messages.find(filter, request, newestFirst);
    }

    @Override
    public Set<String> indexedFields() {
        return Set.of(DeadLetterSource.NAME, DeadLetterSource.TYPE, GROUP);
    }

    @Override
    public Listing narrowedTo(Map<String, String> values) {
        DeadLetterFilter narrowed = DeadLetterSource.filter(
                values.getOrDefault(DeadLetterSource.NAME, ""),
                values.getOrDefault(DeadLetterSource.TYPE, ""),
                values.getOrDefault(GROUP, ""));
        return new MessageListing(messages, call, withContent, search, narrowed, newestFirst);
    }

    @Override
    public Map<String, String> selectorFields() {
        return SearchQuery.HEADERS;
    }

    @Override
    public Listing selecting(String selector) {
        SearchQuery query = Objects.requireNonNull(search).and(selector);
        return query.applyTo(call, this, this::start, request -> {
            MessageMatches matches = find(request);
            return new SearchQuery.Found(MessageRows.rows(call, matches.messages(), messages), matches.progress());
        });
    }

    @Override
    public int total() {
        long count = isPlain() ? messages.count() : messages.countMatching(filter);
        return (int) Math.min(count, Integer.MAX_VALUE);
    }

    /**
     * @throws BrokerException {@code INVALID_PARAMETER} if the text is not a message id
     */
    public static long parseMsgId(String text) {
        if (!text.matches("[0-9]{1,18}")) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, "msgId", "'" + text + "'", "a number");
        }
        return Long.parseLong(text);
    }
}
