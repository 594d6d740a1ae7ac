package io.reprise.broker.web.push;

import io.reprise.broker.model.push.AuthenticationScheme;
import io.reprise.broker.model.push.RestConsumerAttributes;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The authentication of one REST consumer. Used by one thread at a time. */
final class TargetCredentials {
    /** Decrypting a stored secret is too slow to do for every message. */
    private static final Duration CACHE_TIME = Duration.ofMinutes(1);

    private final AttributeValues settings;
    private final SecretSource secrets;
    private final AuthenticationScheme scheme;
    private final Attribute<String> secretAttribute;
    private String secret;
    private Instant cachedUntil = Instant.MIN;

    TargetCredentials(AttributeValues settings, SecretSource secrets) {
        this.settings = settings;
        this.secrets = secrets;
        scheme = settings.get(RestConsumerAttributes.AUTHENTICATION_SCHEME);
        secretAttribute = scheme == AuthenticationScheme.HTTP_BASIC
                ? RestConsumerAttributes.BASIC_PASSWORD
                : RestConsumerAttributes.HEADER_CONTENT;
        secret = settings.get(secretAttribute);
    }

    /** Loads the stored secret if necessary. Returns the reason if requests cannot be authenticated. */
    Optional<String> refresh(Instant now) {
        if (scheme == AuthenticationScheme.HTTP_HEADER
                && settings.get(RestConsumerAttributes.HEADER).isEmpty()) {
            return Optional.of(RestConsumerAttributes.HEADER.name() + " is empty");
        }
        String name = settings.get(RestConsumerAttributes.CREDENTIAL_NAME);
        if (scheme == AuthenticationScheme.NONE || name.isEmpty() || now.isBefore(cachedUntil)) {
            return Optional.empty();
        }
        String alias = alias(name);
        try {
            String stored = secretAttribute.read(secrets.read(alias));
            if (stored == null) {
                return Optional.of("The secret '" + alias + "' must be " + secretAttribute.allowed());
            }
            secret = stored;
            cachedUntil = now.plus(CACHE_TIME);
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.of("Cannot read the secret '" + alias + "': " + e.getMessage());
        }
    }

    /** The credential store alias includes the target's scheme, host and port, so a management user cannot redirect a secret elsewhere. */
    private String alias(String name) {
        String host = settings.get(RestConsumerAttributes.REMOTE_HOST);
        String origin = (settings.get(RestConsumerAttributes.TLS_ENABLED) ? "https://" : "http://")
                + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + settings.get(RestConsumerAttributes.REMOTE_PORT);
        return (origin + "/" + name).toLowerCase(Locale.ROOT);
    }

    /** Returns the header to send, after a successful {@link #refresh}. */
    Optional<Map.Entry<String, String>> header() {
        return switch (scheme) {
            case NONE -> Optional.empty();
            case HTTP_BASIC -> {
                String pair = settings.get(RestConsumerAttributes.BASIC_USERNAME) + ":" + secret;
                String encoded = Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
                yield Optional.of(Map.entry("Authorization", "Basic " + encoded));
            }
            case HTTP_HEADER -> Optional.of(Map.entry(settings.get(RestConsumerAttributes.HEADER), secret));
        };
    }
}
