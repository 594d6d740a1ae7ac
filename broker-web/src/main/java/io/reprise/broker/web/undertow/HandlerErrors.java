package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.error.ErrorResponses;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HttpString;
import java.nio.ByteBuffer;

/** Sends an error from a handler, in the same formats as the resources. */
final class HandlerErrors {
    private HandlerErrors() {}

    static void send(HttpServerExchange exchange, ErrorCode code, String text) {
        boolean semp = ErrorResponses.isSemp(exchange.getRelativePath());
        byte[] body = ErrorResponses.body(
                semp, code, code.httpStatus(), text, exchange.getRequestMethod().toString(), exchange.getRequestURI());
        exchange.setStatusCode(code.httpStatus());
        ErrorResponses.setHeaders(
                semp,
                code,
                code.httpStatus(),
                (name, value) -> exchange.getResponseHeaders().put(new HttpString(name), value));
        exchange.getResponseSender().send(ByteBuffer.wrap(body));
    }
}
