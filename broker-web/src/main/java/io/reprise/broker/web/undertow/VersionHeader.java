package io.reprise.broker.web.undertow;

import io.reprise.broker.model.build.BuildInfo;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;

/** Tells the {@code reprise} command the broker's major version in every response, so that it needs no request to check it. */
record VersionHeader(HttpHandler next) implements HttpHandler {
    private static final HttpString NAME = new HttpString(BuildInfo.MAJOR_VERSION_HEADER);

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        String agent = exchange.getRequestHeaders().getFirst(Headers.USER_AGENT);
        if (agent != null && agent.startsWith(BuildInfo.COMMAND_AGENT)) {
            // Set last, because an error resets the response.
            exchange.addResponseCommitListener(committed ->
                    committed.getResponseHeaders().put(NAME, BuildInfo.current().majorVersion()));
        }
        next.handleRequest(exchange);
    }
}
