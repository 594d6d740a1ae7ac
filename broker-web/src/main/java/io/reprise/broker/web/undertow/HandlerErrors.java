package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.error.ErrorResponses;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import java.nio.ByteBuffer;

/** Sends an error from a handler, in the same formats as the resources. */
final class HandlerErrors {
    private HandlerErrors() {}

    static void send(HttpServerExchange exchange, ErrorCode code, String text) {
        boolean semp = ErrorResponses.isSemp(exchange.getRelativePath());
        byte[] body = ErrorResponses.body(
                semp, code, code.httpStatus(), text, exchange.getRequestMethod().toString(), exchange.getRequestURI());
        exchange.setStatusCode(code.httpStatus());
        exchange.getResponseHeaders()
                .put(Headers.CONTENT_TYPE, semp ? "application/json" : ErrorResponses.PROBLEM_JSON)
                .put(Headers.CACHE_CONTROL, "no-store");
        if (code.retryable() && code.httpStatus() == StatusCodes.SERVICE_UNAVAILABLE) {
            exchange.getResponseHeaders().put(Headers.RETRY_AFTER, ErrorResponses.RETRY_AFTER_SECONDS);
        }
        exchange.getResponseSender().send(ByteBuffer.wrap(body));
    }
}
