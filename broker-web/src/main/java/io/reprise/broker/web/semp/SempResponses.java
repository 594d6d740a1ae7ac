package io.reprise.broker.web.semp;

import io.reprise.broker.web.json.JsonText;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;

/** Builds the success responses of the management API. Stateless. */
public final class SempResponses {
    private SempResponses() {}

    /** Returns the response to an operation that has no result data. */
    public static Response done(SempCall call) {
        return done(call, Map.of());
    }

    /** Returns the response to an operation with result data. */
    public static Response done(SempCall call, Map<String, Object> data) {
        return done(call, data, List.of());
    }

    /** @param warnings why the operation may not do what was meant */
    public static Response done(SempCall call, Map<String, Object> data, List<String> warnings) {
        return ok(SempEnvelope.success(call, data, Map.of(), SempEnvelope.warnings(warnings)))
                .build();
    }

    static Response.ResponseBuilder ok(Map<String, Object> envelope) {
        return JsonText.uncachedResponse(200, JsonText.writeObject(envelope));
    }
}
