package io.reprise.broker.web.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.AttributeValues;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The system properties of logins. {@code docs/reference/system-properties.md} is generated from the declarations. */
record LoginSettings(AttributeValues values) {
    private static final String PREFIX = "reprise.login.";
    private static final List<String> OWN_PARAMETERS = List.of(
            "response_type",
            "response_mode",
            "client_id",
            "scope",
            "state",
            "redirect_uri",
            "code_challenge",
            "code_challenge_method");

    static final AttributeList ALL = new AttributeList("logins");

    /** WildFly reads it, through {@code jboss-web.xml}. */
    static final Attribute<String> SECURITY_DOMAIN =
            text("securityDomain", "other", "Undertow's application security domain that checks passwords.");

    static final Attribute<Long> CACHE_SECONDS = ALL.declare(
            PREFIX + "cacheSeconds",
            new AttributeType.Whole(0, 3_600),
            "s",
            10L,
            "How long a password that a directory or database accepted is not checked again, and how often the users of open connections and sessions are looked up.");

    static final Attribute<String> ISSUER =
            text("issuer", "", "The URL of the OpenID provider. Without it, tokens are not accepted.");
    static final Attribute<String> AUDIENCE =
            text("audience", "", "The value that a token must have in `aud`. Required with an issuer.");
    static final Attribute<String> USERNAME_CLAIM = text(
            "usernameClaim",
            "sub",
            "The claim that holds the user name. Of a comma-separated list, the first that a token has.");
    static final Attribute<String> ROLES_CLAIM =
            text("rolesClaim", "roles", "Comma-separated claims that hold roles, or paths to them with dots.");
    static final Attribute<String> ROLE_MAPPING = text(
            "roleMapping",
            "",
            "Comma-separated pairs of a token's role and one of the broker's: `ops=reprise-operator`.");
    static final Attribute<String> CLIENT_ID =
            text("clientId", "", "The console's client at the provider. It enables single sign-on.");
    static final Attribute<String> CLIENT_SECRET =
            text("clientSecret", "", "That client's secret, unless it is a public client.");
    static final Attribute<String> SCOPE = text("scope", "openid profile", "The scopes that single sign-on requests.");
    static final Attribute<String> AUTHORIZATION_PARAMETERS = text(
            "authorizationParameters",
            "",
            "More parameters for single sign-on, as in a URL: `audience=reprise&prompt=login`.");
    static final Attribute<String> PUBLIC_KEY =
            text("publicKey", "", "An RSA key in PEM format that verifies tokens in place of the provider's keys.");

    /** @throws BrokerException {@code INVALID_PARAMETER} if a name is unknown, or the values do not fit together */
    static LoginSettings read(Map<?, ?> properties) {
        LoginSettings settings = new LoginSettings(ALL.readProperties(PREFIX, properties));
        Stream.of(AUDIENCE, USERNAME_CLAIM, ROLES_CLAIM).forEach(needed -> settings.require(needed, ISSUER));
        Stream.of(AUDIENCE, ROLE_MAPPING, CLIENT_ID, PUBLIC_KEY).forEach(given -> settings.require(ISSUER, given));
        settings.require(CLIENT_ID, CLIENT_SECRET);
        settings.require(CLIENT_ID, AUTHORIZATION_PARAMETERS);
        if (settings.needsProvider()
                && !settings.get(ISSUER).matches("(?!.*/\\.well-known/)https?://[\\w\\[][\\w.:/%~\\[\\]-]*")) {
            throw invalid(
                    ISSUER,
                    "'" + settings.get(ISSUER) + "'",
                    "the URL in the tokens' claim iss, such as https://login.example.com/realms/shop");
        }
        return settings;
    }

    String get(Attribute<String> setting) {
        return values.get(setting);
    }

    boolean has(Attribute<String> setting) {
        return !get(setting).isEmpty();
    }

    List<String> list(Attribute<String> setting) {
        return List.of(get(setting).split("\\s*,\\s*"));
    }

    Duration cacheTime() {
        return Duration.ofSeconds(values.get(CACHE_SECONDS));
    }

    /** Returns the decoded parameters. A request must not have one twice [RFC 6749 §3.1]. */
    Map<String, String> authorizationParameters() {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String pair : get(AUTHORIZATION_PARAMETERS).split("&", -1)) {
            String[] parts = pair.strip().split("\\s*=\\s*", 2);
            if (parts.length == 2
                    && parts[0].matches("[\\w.-]+")
                    && parts[1].matches("(?:[^%=]|%\\p{XDigit}{2})++")
                    && !OWN_PARAMETERS.contains(parts[0])
                    && !parameters.containsKey(parts[0])) {
                parameters.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
            } else if (!pair.isBlank()) {
                throw invalid(
                        AUTHORIZATION_PARAMETERS,
                        "'" + pair.strip() + "'",
                        "name=value pairs joined by &, each name once, and none of "
                                + String.join(", ", OWN_PARAMETERS));
            }
        }
        return parameters;
    }

    boolean needsProvider() {
        return has(CLIENT_ID) || (has(ISSUER) && !has(PUBLIC_KEY));
    }

    /** Returns the broker's roles for each role of a token that is mapped. */
    Map<String, Set<String>> roleMapping() {
        Map<String, Set<String>> mapping = new HashMap<>();

        for (String pair : get(ROLE_MAPPING).split(",", -1)) {
            String[] roles = pair.strip().split("\\s*=\\s*", -1);
            if (roles.length == 2 && !roles[0].isEmpty() && Roles.isKnown(roles[1])) {
                mapping.computeIfAbsent(roles[0], first -> new HashSet<>()).add(roles[1]);
            } else if (!pair.isBlank()) {
                throw invalid(
                        ROLE_MAPPING,
                        "'" + pair.strip() + "'",
                        "a token's role, =, and one of " + String.join(", ", Roles.ALL)
                                + ", optionally with @ and a VPN");
            }
        }
        return mapping;
    }

    private void require(Attribute<String> needed, Attribute<String> given) {
        if (has(given) && !has(needed)) {
            throw invalid(needed, "empty", "a value, because " + given.name() + " is set");
        }
    }

    static BrokerException invalid(Attribute<String> setting, String actual, String allowed) {
        return BrokerException.refused(ErrorCode.INVALID_PARAMETER, setting.name(), actual, allowed);
    }

    private static Attribute<String> text(String name, String defaultValue, String meaning) {
        return ALL.declare(PREFIX + name, new AttributeType.Text(Integer.MAX_VALUE), "", defaultValue, meaning);
    }
}
