package io.reprise.broker.web.management.message;

import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SearchTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The lines that threw a queue's dead letters. The texts are read only for the rows of the page. Used for one request. */
final class DeadLetterLineListing implements Listing {
    private static final String TEXTS = "texts";
    private static final String OTHER_TEXTS = "otherTextCount";

    private final EndpointCall call;
    private final AttributeTable<DeadLetterGroup> attributes;
    private final EndpointMessages messages;
    private final SearchTime time;
    private final DeadLetterFilter origin;
    private final RowListing rows;
    private @Nullable DeadLetterCounts counts;

    /** @param origin limits the lines to one source */
    DeadLetterLineListing(
            EndpointCall call,
            AttributeTable<DeadLetterGroup> attributes,
            EndpointMessages messages,
            SearchTime time,
            DeadLetterFilter origin) {
        this.call = call;
        this.attributes = attributes;
        this.messages = messages;
        this.time = time;
        this.origin = origin;
        this.rows = new RowListing(
                attributes.columns(),
                () -> counts().groups().stream().map(this::row).toList());
    }

    static Columns withTexts(Columns columns) {
        return columns.and(TEXTS, List.class).and(OTHER_TEXTS, Long.class);
    }

    private DeadLetterCounts counts() {
        if (counts == null) {
            EndpointActions.requireQueue(call);
            counts = messages.countDeadLetters(origin, time.remaining());
        }
        return counts;
    }

    /** Rows are sorted by name: the largest line first, and the other messages last. */
    private Row row(DeadLetterGroup line) {
        Map<String, Object> values = attributes.read(line, call.vpn(), call.name());
        if (line.id().isEmpty()) {
            values.put(DeadLetterSource.NAME, origin.source());
            values.put(DeadLetterSource.TYPE, DeadLetterSource.text(origin.sourceKind()));
            return new Row("others", values, Map.of());
        }
        return new Row((Long.MAX_VALUE - line.messages()) + " " + line.id(), values, Map.of());
    }

    @Override
    public Row loadDetails(Row row) {
        String lineId = String.valueOf(row.attributes().get("groupId"));
        DeadLetterCounts texts = lineId.isEmpty()
                ? new DeadLetterCounts(List.of(), 0, 0)
                : messages.countDeadLetters(origin.withGroupId(lineId), Duration.ZERO);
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
        Map<String, Object> meta = new LinkedHashMap<>();
        List<String> warnings = new ArrayList<>();
        long uncounted = counts().uncountedMessages();
        if (uncounted > 0) {
            meta.put("uncountedMsgCount", uncounted);
            warnings.add(String.format(
                    Locale.ROOT, "The count is incomplete. Messages still to be counted: %,d.", uncounted));
        }
        if (counts().unlistedGroups() > 0) {
            warnings.add(String.format(
                    Locale.ROOT,
                    "Only the largest lines are listed. The last row adds up %,d more.",
                    counts().unlistedGroups()));
        }
        if (!warnings.isEmpty()) {
            meta.put("warnings", warnings);
        }
        return meta;
    }

    @Override
    public Set<String> indexedFields() {
        return Set.of(DeadLetterSource.NAME, DeadLetterSource.TYPE);
    }

    @Override
    public Listing narrowedTo(Map<String, String> values) {
        return new DeadLetterLineListing(
                call,
                attributes,
                messages,
                time,
                DeadLetterSource.filter(
                        values.getOrDefault(DeadLetterSource.NAME, ""),
                        values.getOrDefault(DeadLetterSource.TYPE, ""),
                        ""));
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
