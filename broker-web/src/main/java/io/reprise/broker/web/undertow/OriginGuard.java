package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.settings.AllowedOrigins;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Refuses requests from pages of a foreign origin, because a browser adds cached credentials to them. Listed origins get CORS instead
 * [Fetch §3.2].
 */
record OriginGuard(AllowedOrigins allowed, HttpHandler next) implements HttpHandler {
    private static final Pattern FORWARDED_HOST = Pattern.compile("(?i)(?:^|;)\\s*host=\"?([^\";]+)");
    private static final Pattern FORWARDED_HTTPS = Pattern.compile("(?i)(?:^|;)\\s*proto=\"?https");

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        String origin = exchange.getRequestHeaders().getFirst(Headers.ORIGIN);
        boolean foreign = origin != null && !isSameOrigin(exchange, AllowedOrigins.normalize(origin));
        if (foreign) {
            // A page on another port or subdomain is same-site, so the browser sends the console's session cookie.
            exchange.getRequestHeaders().remove(Headers.COOKIE);
        }
        if (origin != null && allowed.contains(origin)) {
            serveWithCors(exchange, origin);
        } else if (!foreign) {
            next.handleRequest(exchange);
        } else {
            HandlerErrors.send(
                    exchange,
                    ErrorCode.ACCESS_DENIED,
                    "Requests from the origin '" + origin + "' are not allowed. Add it to " + AllowedOrigins.NAME
                            + ", or have the proxy pass on the Host header");
        }
    }

    private void serveWithCors(HttpServerExchange exchange, String origin) throws Exception {
        HeaderMap request = exchange.getRequestHeaders();
        HeaderMap response = exchange.getResponseHeaders()
                .add(Headers.VARY, "Origin")
                .put(cors("Allow-Origin"), origin)
                .put(cors("Allow-Credentials"), "true");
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

    private static HttpString cors(String name) {
        return new HttpString("Access-Control-" + name);
    }

    /** A foreign page cannot forge these headers: it may not set some, and the others require a preflight, which is refused. */
    private static boolean isSameOrigin(HttpServerExchange exchange, String origin) {
        String site = first(exchange, "Sec-Fetch-Site");
        if (!site.isEmpty()) {
            return site.equals("same-origin");
        }
        // A proxy may terminate TLS without saying so, so an https origin also matches a plain request.
        String scheme = origin.startsWith("https:") || isHttps(exchange) ? "https://" : "http://";
        String port = first(exchange, "X-Forwarded-Port");
        Matcher forwarded = FORWARDED_HOST.matcher(first(exchange, "Forwarded"));
        return Stream.of(
                        first(exchange, "Host"),
                        first(exchange, "X-Forwarded-Host"),
                        forwarded.find() ? forwarded.group(1) : "")
                .filter(host -> !host.isEmpty())
                .flatMap(host -> Stream.of(scheme + host, scheme + host + ":" + port))
                .map(AllowedOrigins::normalize)
                .anyMatch(origin::equals);
    }

    private static boolean isHttps(HttpServerExchange exchange) {
        return exchange.isSecure()
                || first(exchange, "X-Forwarded-Proto").equalsIgnoreCase("https")
                || FORWARDED_HTTPS.matcher(first(exchange, "Forwarded")).find();
    }

    /** Returns the first element of a list header, which the outermost proxy wrote; empty if there is none. */
    private static String first(HttpServerExchange exchange, String header) {
        String value = exchange.getRequestHeaders().getFirst(header);
        return value == null ? "" : value.split(",", 2)[0].strip();
    }
}
