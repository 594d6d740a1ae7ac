package io.reprise.broker.web.management.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The messages of an endpoint in id order. A row's name is its message id. {@code search} is null when one message is read. */
public record MessageListing(
        EndpointMessages messages,
        EndpointCall call,
        boolean withContent,
        @Nullable SearchQuery search,
        Twins twins) implements Listing {
    MessageListing(EndpointMessages messages, EndpointCall call, boolean withContent, @Nullable SearchQuery search) {
        this(messages, call, withContent, search, new Twins(messages));
    }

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
        long afterMsgId = afterName.isEmpty() ? 0 : parseMsgId(afterName);
        List<MessageView> views = messages.after(afterMsgId, limit);
        return Batch.of(
                views.stream().map(view -> MessageRows.row(call, view, twins)).toList(), limit);
    }

    @Override
    public Map<String, String> selectorFields() {
        return SearchQuery.HEADERS;
    }

    @Override
    public Listing selecting(String selector) {
        SearchQuery query = Objects.requireNonNull(search).and(selector);
        return query.applyTo(call, this, () -> 0, request -> {
            MessageMatches matches = messages.search(request);
            return new SearchQuery.Found(
                    matches.messages().stream()
                            .map(view -> MessageRows.row(call, view, twins))
                            .toList(),
                    matches.progress());
        });
    }

    @Override
    public int total() {
        return (int) Math.min(messages.count(), Integer.MAX_VALUE);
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
