package io.reprise.broker.web.request;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import jakarta.annotation.Priority;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a request that repeats {@code Content-Type} or {@code Content-Encoding} [RFC 9110 §5.3]. RESTEasy would use
 * the first value, although the client may have meant another. Stateless.
 *
 * <p>This must not be a pre-matching filter. RESTEasy injects those during the first request and lets concurrent
 * requests use them before injection has finished. Other filters are injected at deployment.
 */
@Priority(Priorities.AUTHENTICATION)
public final class DuplicateHeaderFilter implements ContainerRequestFilter {
    private static final List<String> HEADERS = List.of(HttpHeaders.CONTENT_TYPE, HttpHeaders.CONTENT_ENCODING);

    /** A proxy for the calling thread's request. */
    @Context
    private @Nullable HttpServletRequest currentRequest;

    /** @throws BrokerException INVALID_PARAMETER */
    @Override
    public void filter(ContainerRequestContext request) {
        HttpServletRequest servletRequest = Objects.requireNonNull(currentRequest, "not injected");
        for (String header : HEADERS) {
            int count = Collections.list(servletRequest.getHeaders(header)).size();
            if (count > 1) {
                throw BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER, "header " + header, count + " times", "once");
            }
        }
    }
}
