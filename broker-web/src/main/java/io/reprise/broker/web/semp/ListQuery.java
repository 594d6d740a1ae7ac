package io.reprise.broker.web.semp;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.web.proxy.PublicAddress;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A list request with {@code count}, {@code cursor}, {@code where} and {@code select}. Immutable. */
public final class ListQuery {
    private static final Set<String> STANDARD_PARAMETERS = Set.of("count", "cursor", "where", "select");
    private static final int DEFAULT_COUNT = 10;
    private static final int MAX_COUNT = 100;

    private final SempCall call;
    private final QueryParameters parameters;
    private final int count;
    private final String afterName;
    private final Where where;
    private final Select select;

    private final Set<String> extraParameters;
    private final Listing listing;

    private ListQuery(SempCall call, Set<String> extraParameters, ListingFactory factory, Problems problems) {
        this.call = call;
        this.extraParameters = extraParameters;
        Set<String> known = new TreeSet<>(STANDARD_PARAMETERS);
        known.addAll(extraParameters);
        this.parameters = QueryParameters.read(call.parameters(), known, problems);
        Listing all = factory.open(parameters, problems);
        this.count = readCount(parameters.get("count"), problems);
        this.afterName = readCursor(parameters.get("cursor"), problems);
        String whereText = parameters.get("where");
        Where whole = whereText == null || whereText.isEmpty()
                ? Where.EVERYTHING
                : Where.read(whereText, comparableColumns(all), problems);
        Map<String, String> indexed = whole.exactValues(all.indexedFields());
        this.where = whole.without(all.selectorFields().keySet()).without(indexed.keySet());
        Listing narrowed = all.narrowedTo(indexed).selecting(whole.asSelector(all.selectorFields(), problems));
        String selectText = parameters.get("select");
        this.select = selectText == null
                ? Select.everything(narrowed.columns())
                : Select.read(selectText, narrowed.columns(), problems);
        Set<String> attributes = new HashSet<>(select.names());
        attributes.addAll(where.attributes());
        this.listing = narrowed.reducedTo(where, attributes);
    }

    /** Creates a listing from the collection's additional parameters, and adds any errors to {@code problems}. */
    public interface ListingFactory {
        Listing open(QueryParameters parameters, Problems problems);
    }

    public static Response respond(SempCall call, Listing listing) {
        return respond(call, Set.of(), (parameters, problems) -> listing);
    }

    /** Responds with the requested page of a collection that has additional parameters. */
    public static Response respond(SempCall call, Set<String> extraParameters, ListingFactory factory) {
        return ReadStart.asOneRead(() -> {
            Problems problems = new Problems();
            ListQuery query = new ListQuery(call, extraParameters, factory, problems);
            problems.throwIfAny();
            return query.page();
        });
    }

    private static Columns comparableColumns(Listing listing) {
        Columns columns = listing.searchableColumns();
        for (String name : new TreeSet<>(listing.selectorFields().keySet())) {
            columns = columns.and(name, String.class);
        }
        return columns;
    }

    private int readCount(@Nullable String text, Problems problems) {
        if (text == null) {
            return DEFAULT_COUNT;
        }
        if (text.matches("[0-9]{1,3}") && Integer.parseInt(text) >= 1 && Integer.parseInt(text) <= MAX_COUNT) {
            return Integer.parseInt(text);
        }
        if (call.isAtRoot() && text.matches("[1-9][0-9]{2,9}")) {
            return MAX_COUNT;
        }
        problems.addInvalid("parameter count", "'" + text + "'", "1–" + MAX_COUNT);
        return DEFAULT_COUNT;
    }

    private static String readCursor(@Nullable String text, Problems problems) {
        String name = text == null || text.isEmpty() ? "" : Cursor.decode(text);
        if (name == null) {
            problems.addInvalid(
                    "parameter cursor", "'" + text + "'", "a cursor from meta.paging of an earlier response");
            return "";
        }
        return name;
    }

    private Response page() {
        List<Row> page = new ArrayList<>();
        Map<String, Object> meta = listing instanceof SearchListing search ? search(search, page) : list(page);
        List<Map<String, Object>> data = page.stream()
                .map(row -> select.applyTo(loadSelected(row).attributes()))
                .toList();
        List<Map<String, String>> links = page.stream().map(Row::links).toList();
        List<Map<String, Object>> collections =
                data.stream().map(CollectionCounts::takeFrom).toList();
        Map<String, Object> envelope = SempEnvelope.success(call, data, links, meta);
        if (select.names().stream().anyMatch(name -> name.endsWith(CollectionCounts.SUFFIX))) {
            envelope.put("collections", collections);
        }
        return SempResponses.ok(envelope).build();
    }

    /** Fills the page, and returns what it adds to the envelope's {@code meta}. */
    private Map<String, Object> list(List<Row> page) {
        boolean hasMore = collect(page);
        Map<String, Object> meta = new LinkedHashMap<>(listing.meta());
        if (where.isEverything() || listing.countsMatching()) {
            meta.put("count", where.isEverything() ? listing.total() : listing.countMatching(where));
        }
        if (hasMore) {
            meta.put("paging", paging(page.get(page.size() - 1).name()));
        }
        return meta;
    }

    /** Like {@link #list}, but does not look beyond the page for another match, and stops when the time is up. */
    private Map<String, Object> search(SearchListing search, List<Row> page) {
        String last = afterName;
        do {
            Listing.Batch batch = search.readAfter(last, count - page.size());
            batch.rows().stream().filter(row -> where.matches(row.attributes())).forEach(page::add);
            if (batch.atEnd()) {
                return SempEnvelope.warnings(search.warnings());
            }
            last = batch.lastName();
        } while (page.size() < count && !search.time().isUp());
        Map<String, Object> meta = new LinkedHashMap<>(SempEnvelope.warnings(search.warnings()));
        meta.put("paging", paging(last));
        meta.put("timeLimitReached", page.size() < count);
        return meta;
    }

    private Row loadSelected(Row row) {
        boolean allLoaded = listing.searchableColumns().names().containsAll(select.names());
        return allLoaded ? row : loadContent(row);
    }

    /** Lists a corrupt message without its content, so that it does not fail the whole page [LOG.md L11]. */
    private Row loadContent(Row row) {
        try {
            return listing.loadDetails(row);
        } catch (BrokerException unreadable) {
            if (unreadable.code() == ErrorCode.CORRUPT_BODY) {
                return row;
            }
            throw unreadable;
        }
    }

    /** Fills the page, and returns whether another matching row follows it. */
    private boolean collect(List<Row> page) {
        String last = afterName;
        while (true) {
            Listing.Batch batch = listing.readAfter(last, where.isEverything() ? count + 1 : Listing.BATCH_SIZE);
            for (Row row : batch.rows()) {
                if (where.matches(row.attributes())) {
                    if (page.size() == count) {
                        return true;
                    }
                    page.add(row);
                }
            }
            if (batch.atEnd()) {
                return false;
            }
            last = batch.lastName();
        }
    }

    private Map<String, Object> paging(String lastName) {
        StringBuilder query = new StringBuilder("cursor=" + Cursor.encode(lastName) + "&count=" + count);
        Set<String> repeated = new TreeSet<>(extraParameters);
        repeated.addAll(Set.of("where", "select"));
        for (String name : repeated) {
            String text = parameters.get(name);
            if (text != null) {
                query.append('&').append(name).append('=').append(SempCall.encode(text));
            }
        }
        Map<String, Object> paging = new LinkedHashMap<>();
        paging.put("cursorQuery", query.toString());
        paging.put("nextPageUri", PublicAddress.of(call.uri().getAbsolutePath()) + "?" + query);
        return paging;
    }
}
