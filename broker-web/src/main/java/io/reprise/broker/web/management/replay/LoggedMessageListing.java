package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.LoggedMatches;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.web.management.message.MessageListing;
import io.reprise.broker.web.management.message.SearchQuery;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SearchTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The messages of the replay log. A row's name is its message id, so trimming does not shift the pages. */
record LoggedMessageListing(
        ReplayLog log, LoggedMessageRows rows, SortOrder order, LogSearchRange range, SearchQuery search)
        implements Listing {
    private static final String ORDER = "order";
    private static final String FROM_TIME = "fromTime";
    private static final String FROM_MSG = "fromMsg";

    /** The query parameters that are accepted in addition to those of every list. */
    static final Set<String> PARAMETERS = Set.of(
            ORDER,
            FROM_TIME,
            FROM_MSG,
            LogSearchRange.FROM,
            LogSearchRange.TO,
            LogParameters.TOPIC,
            SearchQuery.SELECTOR,
            SearchTime.PARAMETER);

    /**
     * The direction of the listing, and the start of its first page.
     *
     * @param descending whether the newest message comes first
     * @param time the start time; a descending listing starts with the last message spooled before it
     * @param msgId the first message, inclusive
     */
    record SortOrder(boolean descending, Optional<Instant> time, Optional<Long> msgId) {
        /** Parses the parameters, and adds any errors to {@code problems}. A message id must have the VPN's id prefix, {@code origin}. */
        static SortOrder read(QueryParameters parameters, long origin, InstantSource clock, Problems problems) {
            String order = parameters.oneOf(ORDER, problems, "asc", "desc").orElse("asc");
            LogParameters.rejectBoth(parameters, FROM_TIME, FROM_MSG, problems);
            return new SortOrder(
                    "desc".equals(order),
                    LogParameters.time(parameters, FROM_TIME, clock, problems),
                    LoggedMessageListing.msgId(parameters, FROM_MSG, origin, problems));
        }
    }

    /** Parses a parameter that holds the id of a message of this VPN. Returns empty if it is absent or invalid. */
    static Optional<Long> msgId(QueryParameters parameters, String name, long origin, Problems problems) {
        String text = parameters.get(name);
        if (text == null) {
            return Optional.empty();
        }
        try {
            ReplicationGroupMsgId id = ReplicationGroupMsgId.parse(text);
            if (id.origin() == origin) {
                return Optional.of(id.msgId());
            }
            problems.addInvalid("parameter " + name, "'" + text + "'", "the id of a message of this VPN");
        } catch (BrokerException malformed) {
            problems.addInvalid("parameter " + name, "'" + text + "'", JsonFields.MESSAGE_ID);
        }
        return Optional.empty();
    }

    @Override
    public Columns columns() {
        return rows.columns();
    }

    @Override
    public Columns searchableColumns() {
        return LoggedMessageRows.metadataColumns();
    }

    @Override
    public Batch readAfter(String afterName, int limit) {
        long from = afterName.isEmpty() ? start() : MessageListing.parseMsgId(afterName);
        List<LoggedMessage> messages = order.descending() ? log.before(from, limit) : log.after(from, limit);
        return Batch.of(messages.stream().map(rows::row).toList(), limit);
    }

    /** Returns the id that the first page follows, in the order of the listing. */
    private long start() {
        if (order.time().isPresent()) {
            long earlier = log.beforeTime(order.time().get());
            return order.descending() ? earlier + 1 : earlier;
        }
        return order.msgId()
                .map(msgId -> order.descending() ? msgId + 1 : msgId - 1)
                .orElse(order.descending() ? Long.MAX_VALUE : 0);
    }

    @Override
    public Map<String, String> selectorFields() {
        return SearchQuery.HEADERS;
    }

    @Override
    public Listing selecting(String selector) {
        SearchQuery query =
                range.isWholeLog() ? search.and(selector) : search.and(selector).narrowed();
        return query.applyTo(rows.call(), this, this::start, request -> {
            LoggedMatches matches = log.searchIn(range.resolve(log), request, order.descending());
            return new SearchQuery.Found(
                    matches.messages().stream().map(rows::row).toList(), matches.progress(), range.warnings(log));
        });
    }

    @Override
    public Row loadDetails(Row row) {
        return rows.loadDetails(row);
    }

    @Override
    public int total() {
        return (int) Math.min(log.status().messages(), Integer.MAX_VALUE);
    }

    /** Matches are not counted, because the log may hold millions of messages. */
    @Override
    public boolean countsMatching() {
        return false;
    }
}
