package io.reprise.broker.web.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.message.Sha256;
import java.io.IOException;
import java.net.URLEncoder;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.wildfly.security.http.oidc.ClientCredentialsProvider;
import org.wildfly.security.http.oidc.HttpClientBuilder;
import org.wildfly.security.http.oidc.OidcClientConfiguration;
import org.wildfly.security.http.oidc.OidcClientConfigurationBuilder;
import org.wildfly.security.http.oidc.OidcJsonConfiguration;
import org.wildfly.security.http.oidc.ServerRequest;

/**
 * Reaches an OpenID provider through Elytron's client, for discovery, keys and authorization codes. Only this class needs that
 * client's module, which a provisioned server may lack. Thread-safe.
 */
final class OpenIdProvider implements TokenIssuer {
    private static final int TIMEOUT_MILLIS = 4_000;
    private static final int KEY_LIFETIME_SECONDS = 300;

    /** Follows each request for metadata or keys, so that logins neither flood the provider nor each wait for its time-out. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final ThreadLocal<String> CODE_VERIFIER = new ThreadLocal<>();

    private final OidcClientConfiguration client;
    private final LoginFailures failures;
    private final InstantSource clock;
    private volatile boolean discovered;
    private Instant nextDiscovery = Instant.MIN;
    private Instant nextKeyRequest = Instant.MIN;

    /** Does not contact the provider yet, so the broker starts without it. */
    OpenIdProvider(LoginSettings settings, LoginFailures failures, InstantSource clock) {
        this.failures = failures;
        this.clock = clock;
        OidcJsonConfiguration configuration = new OidcJsonConfiguration();
        configuration.setProviderUrl(settings.get(LoginSettings.ISSUER));
        configuration.setClientId(settings.get(LoginSettings.CLIENT_ID));
        configuration.setScope(settings.get(LoginSettings.SCOPE));
        configuration.setPublicClient(!settings.has(LoginSettings.CLIENT_SECRET));
        if (settings.has(LoginSettings.CLIENT_SECRET)) {
            configuration.setCredentials(Map.of("secret", settings.get(LoginSettings.CLIENT_SECRET)));
        }
        configuration.setPublicKeyCacheTtl(KEY_LIFETIME_SECONDS);
        client = OidcClientConfigurationBuilder.build(configuration);
        // The configuration has no time-outs in WildFly 35.
        client.setClient(new HttpClientBuilder()
                .setEstablishConnectionTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .setSocketTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .build(configuration));
        client.setClientAuthenticator(new WithCodeVerifier(client.getClientAuthenticator()));
    }

    @Override
    public String name() {
        return discovered().getIssuerUrl();
    }

    @Override
    public Optional<PublicKey> key(String keyId) {
        return knownKey(keyId).or(() -> newKey(keyId));
    }

    private Optional<PublicKey> knownKey(String keyId) {
        return Optional.ofNullable(discovered().getPublicKeyLocator().getPublicKey(keyId, client));
    }

    /** By itself, Elytron would refuse a new key for ten seconds after its last request. */
    private synchronized Optional<PublicKey> newKey(String keyId) {
        if (clock.instant().isAfter(nextKeyRequest)) {
            client.getPublicKeyLocator().reset(client);
            nextKeyRequest = clock.instant().plus(PAUSE);
        }
        return knownKey(keyId);
    }

    /** Returns the address of the provider's sign-in page, without the state and the redirect URI [RFC 7636 §4.3]. */
    String authorizationUrl(String codeVerifier) {
        String endpoint = discovered().getAuthUrl();
        return endpoint + (endpoint.contains("?") ? "&" : "?") + "response_type=code"
                + "&client_id=" + URLEncoder.encode(client.getClientId(), UTF_8)
                + "&scope=" + URLEncoder.encode(client.getScope(), UTF_8)
                + "&code_challenge_method=S256&code_challenge="
                + Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.of(codeVerifier.getBytes(UTF_8)));
    }

    /** Exchanges an authorization code for an access token. */
    String redeem(String code, String codeVerifier, String redirectUri) {
        CODE_VERIFIER.set(codeVerifier);
        try {
            return Objects.toString(
                    ServerRequest.invokeAccessCodeToToken(discovered(), code, redirectUri)
                            .getAccessToken(),
                    "");
        } catch (ServerRequest.HttpFailure failure) {
            throw failure.getStatus() >= 500
                    ? failures.unavailable(client.getTokenUrl() + " answered " + failure.getStatus())
                    : failures.refused("The OpenID provider refused the sign-in: " + failure.getError());
        } catch (IOException failure) {
            // The message may quote a response with tokens.
            throw failures.unavailable(
                    client.getTokenUrl() + " failed with " + failure.getClass().getName());
        } finally {
            CODE_VERIFIER.remove();
        }
    }

    private OidcClientConfiguration discovered() {
        if (!discovered) {
            discover();
        }
        return client;
    }

    private synchronized void discover() {
        if (!discovered && clock.instant().isAfter(nextDiscovery)) {
            discovered = client.getJwksUrl() != null;
            nextDiscovery = clock.instant().plus(PAUSE);
        }
        if (!discovered) {
            throw failures.unavailable("the OpenID configuration of " + client.getProviderUrl()
                    + " cannot be read. Check the URL, and that the JVM trusts its certificate");
        }
    }

    /** Adds PKCE to the token request. Not every supported version of Elytron has a parameter for it. */
    private record WithCodeVerifier(ClientCredentialsProvider credentials) implements ClientCredentialsProvider {
        @Override
        public String getId() {
            return credentials.getId();
        }

        @Override
        public void init(OidcClientConfiguration client, Object configuration) {
            credentials.init(client, configuration);
        }

        @Override
        public void setClientCredentials(
                OidcClientConfiguration client, Map<String, String> headers, Map<String, String> form) {
            credentials.setClientCredentials(client, headers, form);
            form.put("code_verifier", CODE_VERIFIER.get());
        }
    }
}
