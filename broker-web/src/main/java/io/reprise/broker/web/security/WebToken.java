package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.json.StrictJson;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The content of a JSON Web Token [RFC 7519]. Reading it verifies nothing. */
record WebToken(JsonObject header, JsonObject claims) {
    private static final Pattern FORM = Pattern.compile("([\\w=-]+)\\.([\\w=-]+)\\.[\\w=-]*");

    static Optional<WebToken> parse(String text) {
        Matcher parts = FORM.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(new WebToken(decode(parts.group(1)), decode(parts.group(2))))
                    : Optional.empty();
        } catch (BrokerException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static JsonObject decode(String part) {
        return StrictJson.parse(Base64.getUrlDecoder().decode(part), "the token");
    }

    String keyId() {
        return header.getString("kid", "");
    }

    /** Returns the end of the second that {@code exp} names, until which Elytron accepts the token. */
    Instant expiry() {
        return claims.get("exp") instanceof JsonNumber seconds
                ? Instant.ofEpochMilli((long) ((seconds.doubleValue() + 1) * 1000))
                : Instant.MAX;
    }

    /** Returns the values at a path. The names in the path may themselves contain dots. */
    List<String> values(String path) {
        return values(claims, path).toList();
    }

    private static Stream<String> values(JsonObject object, String path) {
        JsonValue value = object.get(path);
        if (value != null) {
            return (value instanceof JsonArray array ? array.stream() : Stream.of(value))
                    .filter(each -> each instanceof JsonString || each instanceof JsonNumber)
                    .map(each -> each instanceof JsonString text ? text.getString() : each.toString());
        }
        return object.keySet().stream()
                .filter(name -> path.startsWith(name + ".") && object.get(name) instanceof JsonObject)
                .flatMap(name -> values(object.getJsonObject(name), path.substring(name.length() + 1)));
    }
}
