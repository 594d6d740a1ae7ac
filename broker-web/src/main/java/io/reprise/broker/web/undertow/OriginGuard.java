package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.access.AllowedOrigins;
import io.reprise.broker.model.spi.access.BrowserRequest;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;

/**
 * Refuses requests from pages of a foreign origin, because a browser adds cached credentials to them. Listed origins get CORS instead
 * [Fetch §3.2].
 */
record OriginGuard(AllowedOrigins allowed, HttpHandler next) implements HttpHandler {

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        String origin = exchange.getRequestHeaders().getFirst(Headers.ORIGIN);
        boolean foreign = origin != null
                && !new BrowserRequest(exchange.getRequestHeaders()::getFirst, exchange.isSecure())
                        .isSameOrigin(origin);
        if (foreign) {
            // A page on another port or subdomain is same-site, so the browser sends the console's session cookie.
            exchange.getRequestHeaders().remove(Headers.COOKIE);
        }
        if (origin != null && allowed.contains(origin)) {
            serveWithCors(exchange, origin);
        } else if (!foreign) {
            next.handleRequest(exchange);
        } else {
            HandlerErrors.send(exchange, ErrorCode.ACCESS_DENIED, AllowedOrigins.refusal(origin));
        }
    }

    private void serveWithCors(HttpServerExchange exchange, String origin) throws Exception {
        HeaderMap request = exchange.getRequestHeaders();
        HeaderMap response = allow(exchange, origin);
        if (exchange.getRequestMethod().equals(Methods.OPTIONS) && request.contains(cors("Request-Method"))) {
            response.put(cors("Allow-Methods"), "GET, POST, PUT, PATCH, DELETE")
                    .put(cors("Allow-Headers"), request.getFirst(cors("Request-Headers")))
                    .put(cors("Max-Age"), 600);
            exchange.setStatusCode(204).endExchange();
        } else {
            response.put(cors("Expose-Headers"), "ETag, Location, Retry-After");
            next.handleRequest(exchange);
        }
    }

    /** Lets a page of the origin read the response, and returns the response's headers. */
    static HeaderMap allow(HttpServerExchange exchange, String origin) {
        return exchange.getResponseHeaders()
                .add(Headers.VARY, "Origin")
                .put(cors("Allow-Origin"), origin)
                .put(cors("Allow-Credentials"), "true");
    }

    private static HttpString cors(String name) {
        return new HttpString("Access-Control-" + name);
    }
}
