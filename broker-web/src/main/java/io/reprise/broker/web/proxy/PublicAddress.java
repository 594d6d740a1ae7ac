package io.reprise.broker.web.proxy;

import io.reprise.broker.model.spi.access.BrowserRequest;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.Cookie;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.HttpString;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Puts the address that the client used into links and cookies. A proxy reports it in headers, which need no trust: they change only
 * the response to their own request, and never its routing or its rights. Stateless.
 */
public final class PublicAddress {
    private static final List<HttpString> PROXY_HEADERS = Stream.of(
                    "Forwarded", "X-Forwarded-Proto", "X-Forwarded-Host", "X-Forwarded-Port", "X-Forwarded-Prefix")
            .map(HttpString::new)
            .toList();

    private PublicAddress() {}

    /** Returns one of this server's URLs, as the client of this thread's request reaches it. */
    public static String of(URI own) {
        ServletRequestContext current = ServletRequestContext.current();
        if (current == null || !isProxied(current.getExchange())) {
            return own.toString();
        }
        String origin = own.getScheme() + "://" + own.getRawAuthority();
        String target = own.toString().substring(origin.length());
        String context = current.getCurrentServletContext().getContextPath();
        return request(current.getExchange()).addressedOrigin().orElse(origin)
                + (target.startsWith(context + "/")
                        ? prefix().orElse(context) + target.substring(context.length())
                        : target);
    }

    /** Returns the path that takes the place of the context path for this thread's request, if there is one. */
    public static Optional<String> prefix() {
        return Optional.ofNullable(ServletRequestContext.current())
                .flatMap(current -> request(current.getExchange()).forwardedPrefix());
    }

    /** Returns a handler that adapts the cookies which {@code next} sets for the context path. */
    public static HttpHandler adaptingCookies(String contextPath, HttpHandler next) {
        return exchange -> {
            if (isProxied(exchange)) {
                exchange.addResponseCommitListener(committed ->
                        committed.responseCookies().forEach(cookie -> adapt(cookie, contextPath, request(committed))));
            }
            next.handleRequest(exchange);
        };
    }

    private static void adapt(Cookie cookie, String contextPath, BrowserRequest request) {
        if (contextPath.equals(cookie.getPath())) {
            request.forwardedPrefix().ifPresent(prefix -> cookie.setPath(prefix.isEmpty() ? "/" : prefix));
            cookie.setSecure(cookie.isSecure() || request.isHttps());
        }
    }

    private static boolean isProxied(HttpServerExchange exchange) {
        return PROXY_HEADERS.stream().anyMatch(exchange.getRequestHeaders()::contains);
    }

    private static BrowserRequest request(HttpServerExchange exchange) {
        return new BrowserRequest(exchange.getRequestHeaders()::getFirst, exchange.isSecure());
    }
}
