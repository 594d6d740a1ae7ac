package io.reprise.broker.model.spi.access;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request, as far as it tells which origin the browser addressed.
 *
 * @param headers returns the first header of a name, or null
 * @param secure whether the request arrived over TLS
 */
public record BrowserRequest(Function<String, @Nullable String> headers, boolean secure) {
    private static final Pattern FORWARDED_HOST = Pattern.compile("(?i)(?:^|;)\\s*host=\"?([^\";]+)");
    private static final Pattern FORWARDED_HTTPS = Pattern.compile("(?i)(?:^|;)\\s*proto=\"?https");
    private static final Pattern AUTHORITY =
            Pattern.compile("(?:[\\w.-]{1,255}|\\[[\\p{XDigit}:.]{2,45}])(?::\\d{1,5})?");
    private static final Pattern PATH = Pattern.compile("/(?!/)(?:[\\w.~:@+=/-]|%\\p{XDigit}{2}){0,255}");

    /**
     * Returns whether the origin is the one to which the request was sent. A foreign page cannot forge these headers: it may
     * not set some, and the others require a preflight, which is refused.
     */
    public boolean isSameOrigin(String origin) {
        String site = first("Sec-Fetch-Site");
        if (!site.isEmpty()) {
            return site.equals("same-origin");
        }
        String normalized = AllowedOrigins.normalize(origin);
        // A proxy may terminate TLS without saying so, so an https origin also matches a plain request.
        String scheme = normalized.startsWith("https:") || isHttps() ? "https://" : "http://";
        String port = first("X-Forwarded-Port");
        Matcher forwarded = FORWARDED_HOST.matcher(first("Forwarded"));
        return Stream.of(first("Host"), first("X-Forwarded-Host"), forwarded.find() ? forwarded.group(1) : "")
                .filter(host -> !host.isEmpty())
                .flatMap(host -> Stream.of(scheme + host, scheme + host + ":" + port))
                .map(AllowedOrigins::normalize)
                .anyMatch(normalized::equals);
    }

    /** Returns the scheme, host and port that the client addressed; empty if no header names a valid host. */
    public Optional<String> addressedOrigin() {
        Matcher forwarded = FORWARDED_HOST.matcher(first("Forwarded"));
        return Stream.of(first("X-Forwarded-Host"), forwarded.find() ? forwarded.group(1) : "", first("Host"))
                .filter(AUTHORITY.asMatchPredicate())
                .findFirst()
                .map(host -> AllowedOrigins.normalize((isHttps() ? "https://" : "http://") + withPort(host)));
    }

    private String withPort(String host) {
        if (first("Host").startsWith(host + ":")
                && AUTHORITY.matcher(first("Host")).matches()) {
            return first("Host");
        }
        String combined = host + ":" + first("X-Forwarded-Port");
        return AUTHORITY.matcher(combined).matches() ? combined : host;
    }

    /** Returns the path under which a proxy serves the web module, without a final slash; empty if it names no valid one. */
    public Optional<String> forwardedPrefix() {
        return Optional.of(first("X-Forwarded-Prefix"))
                .filter(PATH.asMatchPredicate())
                .map(path -> path.replaceFirst("/$", ""));
    }

    /** Whether the client used TLS, to this server or to a proxy. */
    public boolean isHttps() {
        return secure
                || first("X-Forwarded-Proto").equalsIgnoreCase("https")
                || FORWARDED_HTTPS.matcher(first("Forwarded")).find();
    }

    /** Returns the first element of a list header, which the outermost proxy wrote; empty if there is none. */
    private String first(String header) {
        String value = headers.apply(header);
        return value == null ? "" : value.split(",", 2)[0].strip();
    }
}
