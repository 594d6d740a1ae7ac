package io.reprise.broker.web.undertow;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import java.util.regex.Pattern;

/** Corrects common nonstandard media types before Jakarta REST rejects them. */
record HeaderNormalizer(HttpHandler next) implements HttpHandler {
    // HttpURLConnection sends "*; q=.2".
    private static final Pattern BARE_WILDCARD = Pattern.compile("(^|,)\\s*+\\*(?=\\s*+(?:[;,]|$))");
    private static final Pattern BARE_FRACTION = Pattern.compile("\\bq=\\.(?=\\d)");
    private static final Pattern BARE_TEXT = Pattern.compile("(?i)^text(?=\\s*+(?:;|$))");

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        HeaderMap headers = exchange.getRequestHeaders();
        replace(headers, Headers.ACCEPT, BARE_WILDCARD, "$1*/*");
        replace(headers, Headers.ACCEPT, BARE_FRACTION, "q=0.");
        replace(headers, Headers.CONTENT_TYPE, BARE_TEXT, "text/plain");
        if (exchange.getRelativePath().startsWith("/SEMP/v2/action/") && hasNoBody(exchange)) {
            headers.put(Headers.CONTENT_TYPE, "application/json");
        }
        next.handleRequest(exchange);
    }

    private static boolean hasNoBody(HttpServerExchange exchange) {
        return exchange.getRequestContentLength() <= 0
                && !exchange.getRequestHeaders().contains(Headers.TRANSFER_ENCODING);
    }

    private static void replace(HeaderMap headers, HttpString name, Pattern pattern, String replacement) {
        for (int i = 0; i < headers.count(name); i++) {
            headers.get(name).set(i, pattern.matcher(headers.get(name, i)).replaceAll(replacement));
        }
    }
}
