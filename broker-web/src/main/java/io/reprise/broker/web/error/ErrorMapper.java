package io.reprise.broker.web.error;

import io.reprise.broker.model.error.ErrorCode;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

/** An exception mapper that knows the current request. */
@SuppressWarnings("NullAway.Init") // injected by JAX-RS
abstract class ErrorMapper {
    @Context
    UriInfo uri;

    @Context
    Request request;

    final Response errorResponse(ErrorCode code, String text) {
        return ErrorResponses.of(code, text, request.getMethod(), uri);
    }
}
