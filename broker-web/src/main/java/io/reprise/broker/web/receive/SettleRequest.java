package io.reprise.broker.web.receive;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.request.JsonFields;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The requested result for each token, in request order: ACCEPTED, RELEASED, FAILED or REJECTED. */
record SettleRequest(Map<String, Settlement> settlements) {
    private static final Map<String, Settlement> FIELDS = new LinkedHashMap<>();

    static {
        FIELDS.put("accept", Settlement.ACCEPTED);
        FIELDS.put("release", Settlement.RELEASED);
        FIELDS.put("fail", Settlement.FAILED);
        FIELDS.put("reject", Settlement.REJECTED);
    }

    /** Throws INVALID_PARAMETER with all validation errors, or MISSING_PARAMETER if the body has no tokens. */
    static SettleRequest read(UriInfo uri, InputStream json) {
        JsonFields fields = JsonFields.ofBody(uri, json, Set.copyOf(FIELDS.keySet()));
        Map<String, Settlement> settlements = new LinkedHashMap<>();
        FIELDS.forEach((field, settlement) -> {
            for (String token : fields.texts(field)) {
                if (settlements.putIfAbsent(token, settlement) != null) {
                    fields.problems().addInvalid(field, "'" + token + "' twice", "each token once");
                }
            }
        });
        fields.problems().throwIfAny();
        if (settlements.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.MISSING_PARAMETER,
                    "tokens are missing; allowed: lists of them as " + List.copyOf(FIELDS.keySet()));
        }
        return new SettleRequest(settlements);
    }
}
