package io.reprise.broker.web.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.KeyUse;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.security.PublicKey;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An OpenID provider's configuration and keys. It is first contacted by a login, so the broker starts without it. Thread-safe. */
final class OpenIdProvider implements TokenIssuer {
    private static final Duration KEY_LIFETIME = Duration.ofMinutes(5);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /** Follows each attempt to read the keys, so that logins neither flood the provider nor each wait for its time-out. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Pattern REMOTE_HTTP =
            Pattern.compile("(?i)http://(?!(?:localhost|127[.\\d]+|\\[::1])(?:[:/]|$)).*");

    private final String url;
    private final LoginFailures failures;
    private final InstantSource clock;
    private final ReentrantLock reading = new ReentrantLock();
    private volatile Published published = new Published(JsonValue.EMPTY_JSON_OBJECT, List.of(), Instant.MIN);
    private Instant nextAttempt = Instant.MIN;

    private record Published(JsonObject configuration, List<SigningKey> keys, Instant expiry) {}

    private record SigningKey(JWK description, PublicKey key) {}

    OpenIdProvider(LoginSettings settings, LoginFailures failures, InstantSource clock) {
        this.url = settings.get(LoginSettings.ISSUER).replaceFirst("/$", "") + "/.well-known/openid-configuration";
        this.failures = failures;
        this.clock = clock;
    }

    /** May differ from the configured URL, which can be the provider's internal address. */
    @Override
    public String name() {
        return configuration().getString("issuer");
    }

    JsonObject configuration() {
        if (published.configuration().isEmpty()) {
            reading.lock();
            readAndUnlock();
        }
        if (published.configuration().isEmpty()) {
            throw failures.unavailable(
                    url
                            + " or its keys cannot be read. Check the URL, the JVM's proxy, and that the JVM trusts the certificate");
        }
        return published.configuration();
    }

    /** Of the logins whose key is known, at most one waits for the provider. */
    @Override
    public List<PublicKey> keys(JWSHeader header) {
        if (!knowsKey(header)) {
            reading.lock();
            readAndUnlock();
            configuration();
        } else if (clock.instant().isAfter(published.expiry()) && reading.tryLock()) {
            readAndUnlock();
        }
        return knownKeys(header);
    }

    @Override
    public boolean knowsKey(JWSHeader header) {
        return !knownKeys(header).isEmpty();
    }

    @Override
    public boolean lacksTls() {
        return Stream.of(url, published.configuration().getString("jwks_uri", ""))
                .anyMatch(REMOTE_HTTP.asMatchPredicate());
    }

    /** A key need not state its use or algorithm [RFC 7517 §4], and serves no other if it does [RFC 8725 §3.1]. */
    private List<PublicKey> knownKeys(JWSHeader header) {
        JWKMatcher matcher = new JWKMatcher.Builder()
                .keyID(header.getKeyID())
                .keyUses(KeyUse.SIGNATURE, null)
                .algorithms(header.getAlgorithm(), null)
                .build();
        return published.keys().stream()
                .filter(key -> matcher.matches(key.description()))
                .map(SigningKey::key)
                .toList();
    }

    private void readAndUnlock() {
        try {
            if (clock.instant().isAfter(nextAttempt)) {
                read();
                nextAttempt = clock.instant().plus(PAUSE);
            }
        } finally {
            reading.unlock();
        }
    }

    /** The keys that were read earlier stay valid if this fails. */
    private void read() {
        try {
            JsonObject configuration = ProviderHttp.get(url);
            if (configuration.getString("issuer", "").isEmpty()
                    || !(ProviderHttp.get(configuration.getString("jwks_uri", ""))
                                    .get("keys")
                            instanceof JsonArray keys)) {
                throw new IOException("it names no issuer or no keys");
            }
            published = new Published(
                    configuration,
                    keys.stream().flatMap(OpenIdProvider::parseKey).toList(),
                    clock.instant().plus(KEY_LIFETIME));
        } catch (IOException | IllegalArgumentException failure) {
            failures.log("Cannot read the keys of " + url + ": " + failure);
            published = new Published(
                    published.configuration(), published.keys(), clock.instant().plus(RETRY_DELAY));
        }
    }

    /** Skips a key that it does not understand [RFC 7517 §5]. */
    private static Stream<SigningKey> parseKey(JsonValue json) {
        try {
            JWK key = JWK.parse(json.toString());
            return key instanceof AsymmetricJWK pair
                    ? Stream.of(new SigningKey(key, pair.toPublicKey()))
                    : Stream.empty();
        } catch (ParseException | JOSEException | RuntimeException unsupported) {
            return Stream.empty();
        }
    }
}
