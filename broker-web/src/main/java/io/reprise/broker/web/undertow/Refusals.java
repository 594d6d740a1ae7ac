package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.error.ErrorAnswers;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import java.nio.ByteBuffer;

/** Sends an error from a handler, in the same formats as the resources. */
final class Refusals {
    private Refusals() {}

    static void send(HttpServerExchange exchange, ErrorCode code, String text) {
        boolean semp = ErrorAnswers.isSemp(exchange.getRelativePath());
        byte[] body = ErrorAnswers.body(
                semp, code, code.httpStatus(), text, exchange.getRequestMethod().toString(), exchange.getRequestURI());
        exchange.setStatusCode(code.httpStatus());
        exchange.getResponseHeaders()
                .put(Headers.CONTENT_TYPE, semp ? "application/json" : ErrorAnswers.PROBLEM_JSON)
                .put(Headers.CACHE_CONTROL, "no-store");
        exchange.getResponseSender().send(ByteBuffer.wrap(body));
    }
}
