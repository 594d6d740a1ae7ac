package io.reprise.broker.web.management.message;

import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SearchTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The lines that threw a queue's dead letters. The texts are read only for the rows of the page. Used for one request. */
final class DeadLetterLineListing implements Listing {
    private static final String TEXTS = "texts";
    private static final String OTHER_TEXTS = "otherTextCount";

    private final EndpointCall call;
    private final AttributeTable<DeadLetterGroup> attributes;
    private final MessageSource source;
    private final SearchTime time;
    private final String origin;
    private final RowListing rows;
    private final Map<String, DeadLetterLine> linesByRow = new HashMap<>();
    private DeadLetterLine.@Nullable Counts counts;

    /** @param origin the endpoint on which the messages failed; empty for any */
    DeadLetterLineListing(
            EndpointCall call,
            AttributeTable<DeadLetterGroup> attributes,
            MessageSource source,
            SearchTime time,
            String origin) {
        this.call = call;
        this.attributes = attributes;
        this.source = source;
        this.time = time;
        this.origin = origin;
        this.rows = new RowListing(
                attributes.columns(),
                () -> counts().lines().stream().map(this::row).toList());
    }

    static Columns withTexts(Columns columns) {
        return columns.and(TEXTS, List.class).and(OTHER_TEXTS, Long.class);
    }

    private DeadLetterLine.Counts counts() {
        if (counts == null) {
            EndpointActions.requireQueue(call);
            counts = source.lines(origin, time);
        }
        return counts;
    }

    /** Rows are sorted by name: the largest line first, and the other messages last. */
    private Row row(DeadLetterLine line) {
        DeadLetterGroup all = line.all();
        Map<String, Object> values = attributes.read(all, call.vpn(), call.name());
        if (all.sample().isEmpty()) {
            values.put(MessageSource.SOURCE, origin);
        }
        String name = all.sample()
                .map(sample -> (Long.MAX_VALUE - all.messages()) + " " + all.id() + " " + sample.msgId())
                .orElse("others");
        linesByRow.put(name, line);
        return new Row(name, values, Map.of());
    }

    @Override
    public Row loadDetails(Row row) {
        DeadLetterCounts texts =
                Objects.requireNonNull(linesByRow.get(row.name())).texts().get();
        Map<String, Object> values = new LinkedHashMap<>(row.attributes());
        values.put(
                TEXTS,
                texts.groups().stream()
                        .filter(text -> !text.id().isEmpty())
                        .map(text -> attributes.read(text, call.vpn(), call.name()))
                        .toList());
        values.put(OTHER_TEXTS, texts.unlistedGroups());
        return new Row(row.name(), values, row.links());
    }

    @Override
    public Map<String, Object> meta() {
        return DeadLetterGroupListing.meta(counts().uncountedMessages(), counts().warnings());
    }

    @Override
    public Set<String> indexedFields() {
        return source.indexedFields(MessageSource.SOURCE);
    }

    @Override
    public Listing narrowedTo(Map<String, String> values) {
        return new DeadLetterLineListing(call, attributes, source, time, values.getOrDefault(MessageSource.SOURCE, ""));
    }

    @Override
    public Columns columns() {
        return withTexts(rows.columns());
    }

    @Override
    public Columns searchableColumns() {
        return rows.columns();
    }

    @Override
    public Batch readAfter(String afterName, int limit) {
        return rows.readAfter(afterName, limit);
    }

    @Override
    public int total() {
        return rows.total();
    }
}
