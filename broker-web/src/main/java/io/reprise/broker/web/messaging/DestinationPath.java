package io.reprise.broker.web.messaging;

import jakarta.annotation.Priority;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Accepts the destinations of Solace REST messaging: the keyword in any case, a topic without {@code TOPIC/}, and unescaped slashes in the
 * name of a queue. Stateless.
 */
@PreMatching
@Priority(Priorities.USER + 1)
public final class DestinationPath implements ContainerRequestFilter {
    private static final Pattern PATH =
            Pattern.compile("(rest/v1/[^/?]+/)(?:(?i)(QUEUE|TOPIC|TOPIC_ENDPOINT)(?:/|(?=\\?|$)))?([^?]*)(.*)");
    private static final Pattern CONSUMERS = Pattern.compile("/consumers(/|$)");

    @Override
    public void filter(ContainerRequestContext request) {
        UriInfo uri = request.getUriInfo();
        Matcher path = PATH.matcher(relative(uri));
        if (path.matches()
                && !path.group(3).isEmpty()
                && (path.group(2) != null || request.getMethod().equals("POST"))) {
            String keyword = path.group(2) == null ? "TOPIC" : path.group(2).toUpperCase(Locale.ROOT);
            String name = path.group(3);
            if (keyword.equals("QUEUE") && !CONSUMERS.matcher(name).find()) {
                name = name.replaceAll("/(?!$)", "%2F");
            }
            String canonical = path.group(1) + keyword + "/" + name + path.group(4);
            if (!canonical.equals(path.group())) {
                request.setRequestUri(URI.create(uri.getBaseUri() + canonical));
            }
        }
    }

    /** Returns the topic of a request, including the empty levels that a path parameter would lose. */
    static String topic(UriInfo uri) {
        String raw = PATH.matcher(relative(uri))
                .results()
                .findFirst()
                .orElseThrow(NotFoundException::new)
                .group(3);
        return URLDecoder.decode(raw.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static String relative(UriInfo uri) {
        String base = uri.getBaseUri().toString();
        String request = uri.getRequestUri().toString();
        return request.startsWith(base) ? request.substring(base.length()) : request;
    }
}
