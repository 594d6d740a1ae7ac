package io.reprise.broker.web.request;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Utf8Text;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import java.net.URI;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Prevents different names in a URL from being decoded to the same name. Jakarta REST would drop everything after a
 * semicolon as matrix parameters, and would decode all invalid UTF-8 to one replacement character. Stateless.
 */
@PreMatching
public final class RequestTarget implements ContainerRequestFilter {
    /** The request attribute that marks a request for {@code /SEMP/v2} at the server's root. It holds the context path added to it. */
    public static final String AT_ROOT = RequestTarget.class.getName() + ".atRoot";

    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");
    private static final HexFormat ESCAPE = HexFormat.of().withPrefix("%");

    /** @throws BrokerException INVALID_PARAMETER */
    @Override
    public void filter(ContainerRequestContext request) {
        URI uri = request.getUriInfo().getRequestUri();
        String path = uri.getRawPath();
        String query = uri.getRawQuery();
        requireUtf8("query", query);
        String server = uri.getScheme() + "://" + uri.getRawAuthority();
        String target = path.replace(";", "%3B") + (query == null ? "" : "?" + query);
        if (request.getProperty(AT_ROOT) instanceof String context) {
            // Links are built from the base URI.
            request.setRequestUri(URI.create(server + "/"), URI.create(server + target.substring(context.length())));
        } else if (path.contains(";")) {
            request.setRequestUri(URI.create(server + target));
        }
    }

    /**
     * Checks the percent-encoding of a path or query. The error does not quote the text, which may hold a token.
     *
     * @throws BrokerException INVALID_PARAMETER
     */
    public static void requireUtf8(String part, @Nullable String raw) {
        for (Matcher escapes = ESCAPES.matcher(raw == null ? "" : raw); escapes.find(); ) {
            if (Utf8Text.tryDecode(ESCAPE.parseHex(escapes.group())).isEmpty()) {
                throw BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER,
                        "the URL's " + part,
                        "invalid UTF-8 at offset " + escapes.start(),
                        "percent-encoded UTF-8, such as %C3%A4 for ä");
            }
        }
    }
}
