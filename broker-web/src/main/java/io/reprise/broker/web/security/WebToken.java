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

    private static final Pattern OTHER_TYPE =
            Pattern.compile("(?i)ID|Refresh|Offline|Logout|(?!(?:application/)?at\\+jwt).*\\+jwt");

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

    /** Returns the declared type of a token that says it is not an access token [RFC 8725 §3.11]. Keycloak declares it in a claim. */
    Optional<String> otherType() {
        if (claims.containsKey("events")) {
            return Optional.of("security event");
        }
        return Stream.of(header.getString("typ", ""), claims.getString("typ", ""))
                .filter(OTHER_TYPE.asMatchPredicate())
                .findFirst();
    }

    /** Returns the end of the second that {@code exp} names. */
    Instant expiry() {
        return claims.get("exp") instanceof JsonNumber seconds
                ? Instant.ofEpochMilli((long) ((seconds.doubleValue() + 1) * 1000))
                : Instant.MAX;
    }

    /** Returns the values at a path. The names in the path may themselves contain dots. */
    List<String> values(String path) {
        return values(claims, path).toList();
    }

    /** Like {@link #values(String)}, but splits a list of scopes [RFC 6749 §3.3]. Other roles may contain spaces. */
    Stream<String> roles(String path) {
        boolean scopes = path.equals("scope") || path.equals("scp");
        return values(claims, path).flatMap(value -> scopes ? Stream.of(value.split(" ")) : Stream.of(value));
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
