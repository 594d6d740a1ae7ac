package io.reprise.broker.web.management.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.search.SearchProgress;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SearchListing;
import io.reprise.broker.web.semp.SearchTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The parameters that turn a list of messages into a search. Used for one request.
 *
 * @param selector empty for all messages
 * @param isSearch whether it is one even without a selector, because the request sets a time limit or another criterion
 */
public record SearchQuery(String selector, boolean isSearch, SearchTime time) {

    public static final String SELECTOR = "selector";

    /** The headers that {@code where} can compare, with their names in a selector. */
    public static final Map<String, String> HEADERS =
            Map.of("correlationId", "JMSCorrelationID", "messageId", "JMSMessageID");

    /** The matches of one call to the engine. */
    public record Found(List<Row> rows, SearchProgress progress, List<String> warnings) {
        public Found(List<Row> rows, SearchProgress progress) {
            this(rows, progress, List.of());
        }
    }

    public static SearchQuery read(QueryParameters parameters, Problems problems) {
        String selector =
                Objects.requireNonNullElse(parameters.get(SELECTOR), "").strip();
        if (!selector.isEmpty()) {
            try {
                SelectorParser.parse(selector);
            } catch (BrokerException invalid) {
                problems.add(invalid.code(), "parameter " + SELECTOR + ": " + invalid.getMessage());
            }
        }
        return new SearchQuery(
                selector, parameters.get(SearchTime.PARAMETER) != null, new SearchTime(parameters, problems));
    }

    /** Returns the query for the messages that also match another selector. */
    public SearchQuery and(String other) {
        boolean both = !selector.isEmpty() && !other.isEmpty();
        return new SearchQuery(both ? "(" + selector + ") AND " + other : selector + other, isSearch, time);
    }

    /** Returns the query for a listing that has criteria of its own. */
    public SearchQuery narrowed() {
        return new SearchQuery(selector, true, time);
    }

    /** Returns the search of a listing, or the listing itself if the request asks for none. {@code start} is exclusive. */
    public Listing applyTo(VpnCall call, Listing all, LongSupplier start, Function<MessageSearch, Found> engine) {
        // The matches of a selector reveal the headers and properties that it tests.
        if (!selector.isEmpty()) {
            Payloads.requireAccess(call);
        }
        return selector.isEmpty() && !isSearch
                ? all
                : new Search(all, selector, time, start, engine, new ArrayList<>());
    }

    private record Search(
            Listing all,
            String selector,
            SearchTime time,
            LongSupplier start,
            Function<MessageSearch, Found> engine,
            List<String> warnings)
            implements SearchListing {

        @Override
        public Columns columns() {
            return all.columns();
        }

        @Override
        public Columns searchableColumns() {
            return all.searchableColumns();
        }

        @Override
        public Row loadDetails(Row row) {
            return all.loadDetails(row);
        }

        @Override
        public Batch readAfter(String afterName, int limit) {
            long fromMsgId = afterName.isEmpty() ? start.getAsLong() : MessageListing.parseMsgId(afterName);
            Found found = engine.apply(new MessageSearch(selector, fromMsgId, limit, time.remaining()));
            if (found.warnings().containsAll(warnings)
                    && !found.progress().nearMiss().isEmpty()) {
                warnings.add(found.progress().nearMiss());
            }
            found.warnings().stream()
                    .filter(warning -> !warnings.contains(warning))
                    .forEach(warnings::add);
            time.expireIf(found.progress().timedOut());
            return new Batch(
                    found.rows(),
                    Long.toString(found.progress().lastMsgId()),
                    found.progress().atEnd());
        }
    }
}
