package io.reprise.broker.web.management.message;

import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SearchTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A queue's groups of dead letters, which are counted once the query has been validated. Used for one request. */
final class DeadLetterGroupListing implements Listing {
    private static final String GROUP = "groupId";

    private final EndpointCall call;
    private final AttributeTable<DeadLetterGroup> attributes;
    private final MessageSource source;
    private final SearchTime time;
    private final DeadLetterFilter filter;
    private final RowListing rows;
    private @Nullable DeadLetterCounts counts;

    DeadLetterGroupListing(
            EndpointCall call,
            AttributeTable<DeadLetterGroup> attributes,
            MessageSource source,
            SearchTime time,
            DeadLetterFilter filter) {
        this.call = call;
        this.attributes = attributes;
        this.source = source;
        this.time = time;
        this.filter = filter;
        this.rows = new RowListing(
                attributes.columns(),
                () -> counts().groups().stream().map(this::row).toList());
    }

    private DeadLetterCounts counts() {
        if (counts == null) {
            EndpointActions.requireQueue(call);
            counts = source.groups(filter, time.remaining());
        }
        return counts;
    }

    /** Rows are sorted by name: the largest group first, and the ungrouped messages last. */
    private Row row(DeadLetterGroup group) {
        Map<String, Object> values = attributes.read(group, call.vpn(), call.name());
        if (group.id().isEmpty()) {
            values.put(MessageSource.SOURCE, filter.source());
            return new Row("others", values, Map.of());
        }
        return new Row((Long.MAX_VALUE - group.messages()) + " " + group.id(), values, Map.of());
    }

    @Override
    public Map<String, Object> meta() {
        return meta(counts().uncountedMessages(), aboutUnlisted(counts()));
    }

    static List<String> aboutUnlisted(DeadLetterCounts counts) {
        return counts.unlistedGroups() == 0
                ? List.of()
                : List.of(String.format(
                        Locale.ROOT,
                        "Only the largest groups are listed. The last row adds up %,d more.",
                        counts.unlistedGroups()));
    }

    static Map<String, Object> meta(long uncountedMessages, List<String> otherWarnings) {
        Map<String, Object> meta = new LinkedHashMap<>();
        List<String> warnings = new ArrayList<>();
        if (uncountedMessages > 0) {
            meta.put("uncountedMsgCount", uncountedMessages);
            warnings.add(String.format(
                    Locale.ROOT, "The count is incomplete. Messages still to be counted: %,d.", uncountedMessages));
        }
        warnings.addAll(otherWarnings);
        if (!warnings.isEmpty()) {
            meta.put("warnings", warnings);
        }
        return meta;
    }

    @Override
    public Set<String> indexedFields() {
        return source.indexedFields(MessageSource.SOURCE, GROUP);
    }

    @Override
    public Listing narrowedTo(Map<String, String> values) {
        return new DeadLetterGroupListing(call, attributes, source, time, MessageSource.filter(values, GROUP));
    }

    @Override
    public Columns columns() {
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
