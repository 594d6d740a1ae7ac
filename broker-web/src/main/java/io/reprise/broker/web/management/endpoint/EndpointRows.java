package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.Where;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Builds the rows of endpoints from parts, such as the settings or the condition. A list reads every endpoint to filter or count it, so only
 * the parts that have a wanted attribute are read. Each function throws NOT_FOUND if its endpoint has been deleted. Used for one request.
 */
public final class EndpointRows {
    private final EndpointCall call;
    private final String api;
    private final Columns columns;
    private final List<Part> parts = new ArrayList<>();

    private record Part(Set<String> attributes, BiConsumer<EndpointView, Map<String, Object>> reader) {}

    /** Starts with the endpoint's names and settings. */
    public EndpointRows(EndpointCall call, String api, Columns columns) {
        this.call = call;
        this.api = api;
        this.columns = columns;
        and(
                call.collection().settingNames(),
                (view, row) -> row.putAll(view.settings().toMap()));
    }

    /** Adds a part, which is read after the earlier ones if one of its attributes is wanted. It may put further attributes. */
    public EndpointRows and(Set<String> attributes, BiConsumer<EndpointView, Map<String, Object>> reader) {
        parts.add(new Part(attributes, reader));
        return this;
    }

    /** Returns the row with all attributes. */
    public Row of(EndpointView view) {
        return withAttributes(columns.names()).apply(view);
    }

    Columns columns() {
        return columns;
    }

    EndpointKind kind() {
        return call.kind();
    }

    /** The rows have at least these attributes. */
    Function<EndpointView, Row> withAttributes(Set<String> wanted) {
        List<Part> needed = partsWith(wanted);
        return view -> new Row(view.name(), read(view, needed), call.links(api, view.name()));
    }

    Predicate<EndpointView> matching(Where where) {
        List<Part> needed = partsWith(where.attributes());
        return view -> where.matches(read(view, needed));
    }

    private List<Part> partsWith(Set<String> wanted) {
        return parts.stream()
                .filter(part -> !Collections.disjoint(part.attributes(), wanted))
                .toList();
    }

    private Map<String, Object> read(EndpointView view, List<Part> needed) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, call.vpn());
        attributes.put(call.collection().nameAttribute(), view.name());
        needed.forEach(part -> part.reader().accept(view, attributes));
        return attributes;
    }
}
