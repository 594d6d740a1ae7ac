package io.reprise.broker.web.semp;

import io.reprise.broker.web.json.JsonText;
import jakarta.ws.rs.core.Response;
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
        return ok(SempEnvelope.success(call, data, Map.of(), Map.of())).build();
    }

    static Response.ResponseBuilder ok(Map<String, Object> envelope) {
        return JsonText.uncachedResponse(200, JsonText.writeObject(envelope));
    }
}
