package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.request.RequestTarget;
import io.reprise.broker.web.server.UndertowVersion;
import io.undertow.UndertowOptions;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Percent-encodes the characters that the listener lets through but {@link java.net.URI}, and so Jakarta REST, rejects. */
record UrlEscaper(HttpHandler next) implements HttpHandler {
    private static final Pattern PLAIN = Pattern.compile("[\\w./-]*+");
    private static final Pattern ILLEGAL = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?%-]+");

    /** With {@code allow-unescaped-characters-in-url}, the listener has decoded the path except for slashes and backslashes. */
    private static final Pattern DECODED = Pattern.compile(ILLEGAL + "|\\?|%(?!2[fF]|5[cC])");

    private static final HexFormat ESCAPE = HexFormat.of().withPrefix("%").withUpperCase();

    /** The Undertow of older WildFly versions has one query string only. */
    private static final boolean KEEPS_DECODED_QUERY = UndertowVersion.exchangeHas("setDecodedQueryString");

    /** The Undertow of WildFly Preview 39 decodes the query string itself, and keeps the original beside it. */
    private static final boolean REPLACES_QUERY =
            !KEEPS_DECODED_QUERY && UndertowVersion.exchangeHas("getNonDecodedQueryString");

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (!exchange.getQueryString().isEmpty()
                || !PLAIN.matcher(exchange.getRequestURI()).matches()) {
            try {
                escapeTarget(exchange);
            } catch (BrokerException invalid) {
                HandlerErrors.send(exchange, invalid.code(), "malformed request: " + invalid.getMessage());
                return;
            }
        }
        next.handleRequest(exchange);
    }

    private static void escapeTarget(HttpServerExchange exchange) {
        String path = exchange.getRequestURI();
        var options = exchange.getConnection().getUndertowOptions();
        boolean lenient = options.get(UndertowOptions.ALLOW_UNESCAPED_CHARACTERS_IN_URL, false);
        boolean decoded = lenient && options.get(UndertowOptions.DECODE_URL, true);
        requireUtf8(path, decoded);
        if (!exchange.isHostIncludedInRequestURI()) {
            exchange.setRequestURI(
                    decoded
                            ? escape(path, DECODED, StandardCharsets.UTF_8)
                            : escape(path, ILLEGAL, StandardCharsets.ISO_8859_1));
        }
        if (REPLACES_QUERY && decoded) {
            restoreQuery(exchange);
        }
        boolean illegalQuery = ILLEGAL.matcher(exchange.getQueryString()).find();
        if (illegalQuery) {
            exchange.setQueryString(escape(exchange.getQueryString(), ILLEGAL, StandardCharsets.ISO_8859_1));
        }
        if (KEEPS_DECODED_QUERY && (decoded || (lenient && illegalQuery))) {
            // Servlets get this form, and Jakarta REST would decode it a second time.
            exchange.setDecodedQueryString(exchange.getQueryString());
        }
    }

    @SuppressWarnings({"deprecation", "removal"}) // Only in the versions that do not need it
    private static void restoreQuery(HttpServerExchange exchange) {
        exchange.setQueryString(exchange.getNonDecodedQueryString());
    }

    /** Rejects invalid UTF-8. If the listener has decoded the path, invalid bytes have already become the replacement character. */
    private static void requireUtf8(String path, boolean decoded) {
        if (!decoded) {
            RequestTarget.requireUtf8("path", escape(path, ILLEGAL, StandardCharsets.ISO_8859_1));
        } else if (path.contains("\uFFFD")) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "the URL's path", "invalid UTF-8", "percent-encoded UTF-8");
        }
    }

    private static String escape(String text, Pattern characters, Charset charset) {
        return characters
                .matcher(text)
                .replaceAll(match -> ESCAPE.formatHex(match.group().getBytes(charset)));
    }
}
