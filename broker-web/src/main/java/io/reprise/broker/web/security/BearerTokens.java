package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.access.TokenCheck;
import jakarta.json.JsonNumber;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.wildfly.security.auth.realm.token.validator.JwtValidator;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.evidence.BearerTokenEvidence;

/** Has Elytron validate a token, and reads the user from its claims. Thread-safe. */
final class BearerTokens implements TokenCheck {
    private static final int MAX_VALIDATORS = 100;

    private final LoginSettings settings;
    private final TokenIssuer issuer;
    private final LoginFailures failures;
    private final InstantSource clock;
    private final Map<String, Set<String>> roleMapping;

    /** Elytron logs warnings whenever it builds a validator. */
    private final Map<SigningKey, JwtValidator> validators = new HashMap<>();

    private record SigningKey(String id, PublicKey key) {}

    BearerTokens(LoginSettings settings, TokenIssuer issuer, LoginFailures failures, InstantSource clock) {
        this.settings = settings;
        this.issuer = issuer;
        this.failures = failures;
        this.clock = clock;
        roleMapping = settings.roleMapping();
    }

    /** @throws BrokerException {@code UNAUTHORIZED}, or {@code VPN_STARTING} while the issuer is unavailable */
    User user(String text) {
        return verify(text, WebToken.parse(text).orElseThrow(() -> refused("it is not a signed JSON Web Token")));
    }

    @Override
    public Optional<Grant> check(String password) {
        return WebToken.parse(password).map(token -> {
            User user = verify(password, token);
            if (!user.isClient()) {
                throw refused("the claim " + settings.get(LoginSettings.ROLES_CLAIM) + " does not give '" + user.name()
                        + "' the role " + Roles.CLIENT);
            }
            return new Grant(user.identity(), token.expiry());
        });
    }

    private User verify(String text, WebToken token) {
        PublicKey key = issuer.key(token.keyId())
                .orElseThrow(() -> refused("no key '" + token.keyId() + "' is known of " + issuer.name()));
        if (!isValid(text, new SigningKey(token.keyId(), key))) {
            throw refused(explain(token));
        }
        List<String> names = token.values(settings.get(LoginSettings.USERNAME_CLAIM));
        if (names.size() != 1 || names.get(0).isEmpty()) {
            throw refused("it has no user name in the claim " + settings.get(LoginSettings.USERNAME_CLAIM));
        }
        Set<String> roles = token.values(settings.get(LoginSettings.ROLES_CLAIM)).stream()
                .flatMap(role -> roleMapping.getOrDefault(role, Set.of()).stream())
                .collect(Collectors.toSet());
        return new User(names.get(0), roles, false, List.of());
    }

    private boolean isValid(String text, SigningKey key) {
        try {
            return validator(key).validate(new BearerTokenEvidence(text)) != null;
        } catch (RealmUnavailableException | RuntimeException malformed) {
            return false;
        }
    }

    private synchronized JwtValidator validator(SigningKey key) {
        if (validators.size() >= MAX_VALIDATORS) {
            validators.clear();
        }
        return validators.computeIfAbsent(
                key,
                first -> JwtValidator.builder()
                        .issuer(issuer.name())
                        .audience(settings.get(LoginSettings.AUDIENCE))
                        .publicKey(key.key())
                        .publicKeys(Map.of(key.id(), key.key()))
                        .build());
    }

    /** Finds the reason for a refusal, because Elytron gives none. */
    private String explain(WebToken token) {
        if (!token.values("iss").contains(issuer.name())) {
            return "its issuer is " + token.values("iss") + ", not " + issuer.name();
        }
        if (!token.values("aud").contains(settings.get(LoginSettings.AUDIENCE))) {
            return "its audience is " + token.values("aud") + ", not " + settings.get(LoginSettings.AUDIENCE);
        }
        if (!clock.instant().isBefore(token.expiry())) {
            return "it expired at " + token.expiry();
        }
        if (token.claims().get("nbf") instanceof JsonNumber start
                && start.doubleValue() > clock.instant().getEpochSecond()) {
            return "it is not valid yet. Check the clocks";
        }
        return "it has no valid RS256, RS384 or RS512 signature";
    }

    private BrokerException refused(String reason) {
        return failures.refused("The token was refused: " + reason);
    }
}
