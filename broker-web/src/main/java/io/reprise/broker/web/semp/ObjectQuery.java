package io.reprise.broker.web.semp;

import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The query of a request for a single object, whose only parameter is {@code select}. Immutable. */
public final class ObjectQuery {
    private static final String SELECT = "select";
    private static final Set<String> KNOWN = Set.of(SELECT);

    private final SempCall call;
    private final Select select;

    private ObjectQuery(SempCall call, Select select) {
        this.call = call;
        this.select = select;
    }

    public static ObjectQuery read(SempCall call, Columns columns, Problems problems) {
        String text = QueryParameters.read(call.parameters(), KNOWN, problems).get(SELECT);
        return new ObjectQuery(call, text == null ? Select.everything(columns) : Select.read(text, columns, problems));
    }

    /** Parses the query, and throws if it is invalid. */
    public static ObjectQuery read(SempCall call, Columns columns) {
        Problems problems = new Problems();
        ObjectQuery query = read(call, columns, problems);
        problems.throwIfAny();
        return query;
    }

    public Response.ResponseBuilder respond(Row row) {
        return respond(row, List.of());
    }

    /** @param warnings why a change that succeeded may not do what was meant */
    public Response.ResponseBuilder respond(Row row, List<String> warnings) {
        Map<String, Object> data = select.applyTo(row.attributes());
        Map<String, Object> collections = CollectionCounts.takeFrom(data);
        Map<String, Object> envelope = SempEnvelope.success(call, data, row.links(), SempEnvelope.warnings(warnings));
        if (!collections.isEmpty()) {
            envelope.put("collections", collections);
        }
        return SempResponses.ok(envelope);
    }
}
