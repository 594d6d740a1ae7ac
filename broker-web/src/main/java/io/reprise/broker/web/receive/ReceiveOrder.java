package io.reprise.broker.web.receive;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.web.request.JsonFields;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.time.Duration;
import java.util.Set;

/**
 * The parameters of a receive request.
 *
 * @param max the maximum number of messages to return
 * @param maxWait how long to wait for the first message; zero means no waiting
 */
record ReceiveOrder(int max, Duration patience) {
    private static final String MAX = "max";
    private static final String WAIT = "wait";
    private static final long MOST = 1_000;
    private static final Duration LONGEST = Duration.ofMinutes(5);
    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(20);

    /**
     * Parses an optional JSON body.
     *
     * @throws BrokerException INVALID_PARAMETER listing all validation errors
     */
    static ReceiveOrder read(UriInfo uri, InputStream json) {
        JsonFields fields = JsonFields.ofBody(uri, json, Set.of(MAX, WAIT));
        ReceiveOrder order = new ReceiveOrder(
                fields.number(MAX, 1, MOST).orElse(1L).intValue(),
                fields.duration(WAIT, Duration.ZERO, LONGEST).orElse(DEFAULT_WAIT));
        fields.problems().throwIfAny();
        return order;
    }
}
