package io.reprise.broker.web.receive;

import io.reprise.broker.web.request.JsonFields;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.time.Duration;
import java.util.Set;

/** A request for up to {@code max} messages, which waits up to {@code maxWait} for the first one. */
record ReceiveRequest(int max, Duration maxWait) {
    private static final String MAX = "max";
    private static final String WAIT = "wait";
    private static final long MAX_MESSAGES = 1_000;
    private static final Duration MAX_WAIT = Duration.ofMinutes(5);
    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(20);

    /** Parses an optional JSON body, or throws INVALID_PARAMETER with all validation errors. */
    static ReceiveRequest read(UriInfo uri, InputStream json) {
        JsonFields fields = JsonFields.ofBody(uri, json, Set.of(MAX, WAIT));
        ReceiveRequest request = new ReceiveRequest(
                fields.number(MAX, 1, MAX_MESSAGES).orElse(1L).intValue(),
                fields.duration(WAIT, Duration.ZERO, MAX_WAIT).orElse(DEFAULT_WAIT));
        fields.problems().throwIfAny();
        return request;
    }
}
