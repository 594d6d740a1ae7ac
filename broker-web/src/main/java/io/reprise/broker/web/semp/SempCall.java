package io.reprise.broker.web.semp;

import io.reprise.broker.model.settings.SempDefaults;
import io.reprise.broker.web.proxy.PublicAddress;
import io.reprise.broker.web.request.QueryParameters;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.UriInfo;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The HTTP method and URI of a management request, for the response envelope and for building links. */
public record SempCall(String method, UriInfo uri) {
    String requestUri() {
        return PublicAddress.of(uri.getRequestUri());
    }

    /** Returns whether the request went to {@code /SEMP/v2} at the server's root, where the API follows SEMP more strictly. */
    public boolean isAtRoot() {
        return uri.getBaseUri().getPath().equals("/");
    }

    /**
     * Returns the defaults of the SEMP attributes that this broker does not implement; empty unless {@link #isAtRoot}.
     * Provisioning tools report a change if they cannot read back the values that they sent.
     */
    public Map<String, Object> sempDefaults(String objectType) {
        return isAtRoot() ? SempDefaults.readable(objectType) : Map.of();
    }

    public MultivaluedMap<String, String> parameters() {
        return uri.getQueryParameters();
    }

    /** Throws INVALID_PARAMETER if the request has a query parameter. */
    public void requireNoParameters() {
        QueryParameters.requireNone(uri);
    }

    /** Returns the URL of an object. Each segment is percent-encoded, including any {@code /} in it. */
    public String link(String... segments) {
        String base = PublicAddress.of(uri.getBaseUri());
        return (base.endsWith("/") ? base : base + "/") + "SEMP/v2/"
                + Arrays.stream(segments).map(SempCall::encode).collect(Collectors.joining("/"));
    }

    /** Returns an object's own URL as {@code uri}, and each child collection's as {@code <collection>Uri}. */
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

    /** Percent-encodes a path segment or a query value. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
