package io.reprise.broker.web.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.message.Sha256;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The console's authorization code flow [RFC 6749 §4.1], with PKCE. The browser keeps the state and the verifier. Thread-safe; blocks. */
final class SingleSignOn {
    private final OpenIdProvider provider;
    private final LoginSettings settings;
    private final LoginFailures failures;
    private final Map<String, String> moreParameters;

    SingleSignOn(OpenIdProvider provider, LoginSettings settings, LoginFailures failures) {
        this.provider = provider;
        this.settings = settings;
        this.failures = failures;
        moreParameters = settings.authorizationParameters();
    }

    /** Returns the address of the provider's sign-in page, without the state and the redirect URI [RFC 7636 §4.3]. */
    String authorizationUrl(String codeVerifier) {
        Map<String, String> query = new LinkedHashMap<>(moreParameters);
        query.put("response_type", "code");
        query.put("client_id", settings.get(LoginSettings.CLIENT_ID));
        query.put("scope", settings.get(LoginSettings.SCOPE));
        query.put("code_challenge_method", "S256");
        query.put(
                "code_challenge",
                Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.of(codeVerifier.getBytes(UTF_8))));
        String endpoint = endpoint("authorization_endpoint");
        return endpoint + (endpoint.contains("?") ? "&" : "?") + ProviderHttp.encode(query);
    }

    /** Exchanges an authorization code for an access token, which the caller must validate. */
    String redeem(String code, String codeVerifier, String redirectUri) {
        ProviderHttp.Response response = requestToken(Map.of(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "code_verifier",
                codeVerifier,
                "redirect_uri",
                redirectUri));
        JsonObject answer = response.json();
        if (response.status() < HttpURLConnection.HTTP_INTERNAL_ERROR && answer.containsKey("error")) {
            throw failures.refused("The OpenID provider refused the sign-in: "
                    + (answer.getString("error", "") + " " + answer.getString("error_description", "")).strip());
        }
        if (response.status() != HttpURLConnection.HTTP_OK || !answer.containsKey("access_token")) {
            throw failures.unavailable("the token endpoint answered " + response.status() + ", without a token");
        }
        // [RFC 6749 §7.1]
        if (!answer.getString("token_type", "Bearer").equalsIgnoreCase("Bearer")) {
            throw failures.refused("The OpenID provider's token_type is " + answer.get("token_type") + ", not Bearer");
        }
        WebToken.parse(answer.getString("id_token", "")).ifPresent(this::requireIssuedToConsole);
        return answer.getString("access_token", "");
    }

    /** The token came straight from the provider, so its signature needs no check [OpenID Connect Core §3.1.3.7]. */
    private void requireIssuedToConsole(WebToken idToken) {
        String clientId = settings.get(LoginSettings.CLIENT_ID);
        if (!idToken.values("iss").equals(List.of(provider.name()))
                || !idToken.values("aud").contains(clientId)) {
            throw failures.refused("The ID token is from " + idToken.values("iss") + " for " + idToken.values("aud")
                    + ", not from " + provider.name() + " for " + clientId);
        }
    }

    /** Authenticates the console as a client [RFC 6749 §2.3.1]. */
    private ProviderHttp.Response requestToken(Map<String, String> grant) {
        String id = settings.get(LoginSettings.CLIENT_ID);
        String secret = settings.get(LoginSettings.CLIENT_SECRET);
        Map<String, String> form = new HashMap<>(grant);
        Map<String, String> headers = new HashMap<>();
        if (secret.isEmpty()) {
            form.put("client_id", id);
        } else if (acceptsBasic()) {
            String pair = URLEncoder.encode(id, UTF_8) + ":" + URLEncoder.encode(secret, UTF_8);
            headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
        } else {
            form.putAll(Map.of("client_id", id, "client_secret", secret));
        }
        String endpoint = endpoint("token_endpoint");
        try {
            return ProviderHttp.post(endpoint, headers, form);
        } catch (IOException failure) {
            throw failures.unavailable(endpoint + " failed with " + failure);
        }
    }

    private boolean acceptsBasic() {
        return !(provider.configuration().get("token_endpoint_auth_methods_supported") instanceof JsonArray methods)
                || methods.contains(Json.createValue("client_secret_basic"));
    }

    private String endpoint(String name) {
        try {
            return ProviderHttp.requireUrl(provider.configuration().getString(name, ""));
        } catch (MalformedURLException invalid) {
            throw failures.unavailable("the provider's " + name + " " + invalid.getMessage());
        }
    }
}
