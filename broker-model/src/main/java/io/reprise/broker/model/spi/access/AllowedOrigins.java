package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The foreign origins [RFC 6454] whose pages may use the HTTP API and MQTT over WebSocket. */
public record AllowedOrigins(Set<String> origins) {
    public static final String NAME = "reprise.web.allowedOrigins";

    private static final Pattern ORIGIN = Pattern.compile("[a-z][a-z0-9+.-]*://([\\w.-]+|\\[[0-9a-f:.]+])(:\\d{1,5})?");
    private static final Pattern DEFAULT_PORT = Pattern.compile("^(?:(http://.*):80|(https://.*):443)$");

    /** Reads the property {@link #NAME}; see {@link #parse}. */
    public static AllowedOrigins read(Map<?, ?> properties) {
        return parse(Objects.toString(properties.get(NAME), ""));
    }

    /** @throws BrokerException INVALID_PARAMETER if an entry of the comma-separated list is not an origin */
    public static AllowedOrigins parse(String list) {
        return new AllowedOrigins(Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .map(AllowedOrigins::entry)
                .collect(Collectors.toUnmodifiableSet()));
    }

    private static String entry(String text) {
        String origin = normalize(text.replaceFirst("/$", ""));
        if (!ORIGIN.matcher(origin).matches()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    NAME,
                    "'" + text + "'",
                    "origins without a path or wildcard, such as https://shop.example, http://localhost:3000");
        }
        return origin;
    }

    /** Returns the origin in lower case and without a default port. */
    static String normalize(String origin) {
        return DEFAULT_PORT.matcher(origin.toLowerCase(Locale.ROOT)).replaceFirst("$1$2");
    }

    public boolean contains(String origin) {
        return origins.contains(normalize(origin));
    }

    /** Returns the text with which a foreign origin is refused. */
    public static String refusal(String origin) {
        return "Requests from the origin '" + origin + "' are not allowed. Add it to " + NAME
                + ", or have the proxy pass on the Host header";
    }
}
