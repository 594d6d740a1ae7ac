package io.reprise.broker.web.semp;

import io.reprise.broker.model.settings.SempDefaults;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.UriInfo;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The method and URI of a management request, which the response envelope repeats and from which links are built.
 *
 * @param method the HTTP method
 * @param uri the request's URI
 */
public record SempCall(String method, UriInfo uri) {
    String requestUri() {
        return uri.getRequestUri().toString();
    }

    /**
     * Returns whether the request was sent to the server's root, where values follow SEMP even if those under {@code
     * /reprise} differ.
     */
    public boolean isAtRoot() {
        return uri.getBaseUri().getPath().equals("/");
    }

    /**
     * Returns the unimplemented attributes to show for a kind of object. Provisioning tools report a change if they
     * cannot read back the values that they sent.
     */
    public Map<String, Object> sempDefaults(String objectType) {
        return isAtRoot() ? SempDefaults.readable(objectType) : Map.of();
    }

    /** Returns the query parameters. */
    public MultivaluedMap<String, String> parameters() {
        return uri.getQueryParameters();
    }

    /**
     * Rejects any query parameter.
     *
     * @throws io.reprise.broker.model.error.BrokerException INVALID_PARAMETER if there is one
     */
    public void requireNoParameters() {
        Problems problems = new Problems();
        QueryParameters.read(parameters(), Set.of(), problems);
        problems.throwIfAny();
    }

    /** Returns the URL of an object. Each segment is percent-encoded, including any {@code /} in it. */
    public String link(String... segments) {
        String base = uri.getBaseUri().toString();
        return (base.endsWith("/") ? base : base + "/") + "SEMP/v2/"
                + Arrays.stream(segments).map(SempCall::encode).collect(Collectors.joining("/"));
    }

    /**
     * Returns the links of an object: its own URL as {@code uri}, and that of each child collection as {@code
     * <collection>Uri}.
     */
    public Map<String, String> links(List<String> collections, String... segments) {
        return links(link(segments), collections);
    }

    /** Returns the links of the object with the given URL. */
    public static Map<String, String> links(String objectUri, List<String> collections) {
        Map<String, String> links = new LinkedHashMap<>();
        links.put("uri", objectUri);
        collections.forEach(collection -> links.put(collection + "Uri", objectUri + "/" + collection));
        return links;
    }

    /** Encodes a name as one path segment. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
