package io.reprise.broker.web.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.access.Grant;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.model.spi.access.TokenCheck;
import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist;
import jakarta.json.JsonNumber;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.text.ParseException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates a token [RFC 8725 §3], and reads the user from its claims. Thread-safe. */
final class BearerTokens implements TokenCheck {
    /** How far the issuer's clock may be ahead [RFC 7519 §4.1.5]. */
    private static final int CLOCK_SKEW_SECONDS = 60;

    private static final int MIN_RSA_BITS = 2_048;

    private final LoginSettings settings;
    private final TokenIssuer issuer;
    private final LoginFailures failures;
    private final InstantSource clock;
    private final Map<String, Set<String>> roleMapping;

    private final List<String> usernameClaims;
    private final List<String> rolesClaims;
    private volatile boolean sawEndlessToken;
    private volatile boolean sawShortKey;

    BearerTokens(LoginSettings settings, TokenIssuer issuer, LoginFailures failures, InstantSource clock) {
        this.settings = settings;
        this.issuer = issuer;
        this.failures = failures;
        this.clock = clock;
        roleMapping = settings.roleMapping();
        usernameClaims = settings.list(LoginSettings.USERNAME_CLAIM);
        rolesClaims = settings.list(LoginSettings.ROLES_CLAIM);
    }

    /** @throws BrokerException {@code UNAUTHORIZED}, or {@code VPN_STARTING} while the issuer is unavailable */
    User user(String text) {
        return verify(text, WebToken.parse(text).orElseThrow(() -> refused("it is not a signed JSON Web Token")));
    }

    @Override
    public Optional<Grant> check(String password, String vpnName) {
        return WebToken.parse(password).map(token -> {
            User user = verify(password, token);
            if (!user.checkClient(vpnName)) {
                throw refused("the claim " + settings.get(LoginSettings.ROLES_CLAIM) + " does not give '" + user.name()
                        + "' the role " + Roles.CLIENT);
            }
            return new Grant(user.identity(vpnName), token.expiry(), LoginWatch.NONE);
        });
    }

    boolean needsNewKey(String text) {
        return signed(text).filter(token -> !issuer.knowsKey(token.getHeader())).isPresent();
    }

    void advise(Checklist.Report report) {
        String subject = "The issuer " + settings.get(LoginSettings.ISSUER);
        if (sawEndlessToken) {
            report.add(
                    AdviceCode.WEAK_TOKENS,
                    subject,
                    "A token without the claim exp was accepted. It is valid until the key is replaced.");
        }
        if (sawShortKey) {
            report.add(
                    AdviceCode.WEAK_TOKENS,
                    subject,
                    "It signs with an RSA key of fewer than " + MIN_RSA_BITS + " bits.");
        }
        if (issuer.lacksTls()) {
            report.add(AdviceCode.WEAK_TOKENS, subject, "Its keys are read without TLS.");
        }
    }

    private User verify(String text, WebToken token) {
        requireSignature(signed(text).orElseThrow(() -> refused("it has no RSA or ECDSA signature")));
        requireAddressedToBroker(token);
        requireCurrent(token);
        Set<String> roles = rolesClaims.stream()
                .flatMap(token::roles)
                .flatMap(role -> Stream.concat(Stream.of(role), roleMapping.getOrDefault(role, Set.of()).stream()))
                .filter(Roles::isKnown)
                .collect(Collectors.toSet());
        // A provider may respell the name that an operator knows. Keycloak converts it to lower case.
        return new User(username(token), roles, true, List.of());
    }

    private static Optional<JWSObject> signed(String text) {
        try {
            JWSObject token = JWSObject.parse(text);
            JWSAlgorithm algorithm = token.getHeader().getAlgorithm();
            return JWSAlgorithm.Family.RSA.contains(algorithm) || JWSAlgorithm.Family.EC.contains(algorithm)
                    ? Optional.of(token)
                    : Optional.empty();
        } catch (ParseException | RuntimeException malformed) {
            return Optional.empty();
        }
    }

    private void requireSignature(JWSObject token) {
        JWSHeader header = token.getHeader();
        List<PublicKey> keys = issuer.keys(header);
        if (keys.isEmpty()) {
            throw refused("no key '" + Objects.toString(header.getKeyID(), "") + "' is known of " + issuer.name()
                    + " for " + header.getAlgorithm());
        }
        PublicKey signer = keys.stream()
                .filter(key -> isSignedBy(token, key))
                .findFirst()
                .orElseThrow(() -> refused("it has no valid signature"));
        if (signer instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
            sawShortKey = true;
        }
    }

    private static boolean isSignedBy(JWSObject token, PublicKey key) {
        try {
            return token.verify(new DefaultJWSVerifierFactory().createJWSVerifier(token.getHeader(), key));
        } catch (JOSEException unsuitableKey) {
            return false;
        }
    }

    private void requireAddressedToBroker(WebToken token) {
        if (!token.values("iss").equals(List.of(issuer.name()))) {
            throw refused("its issuer is " + token.values("iss") + ", not " + issuer.name());
        }
        if (!token.values("aud").contains(settings.get(LoginSettings.AUDIENCE))) {
            throw refused("its audience is " + token.values("aud") + ", not " + settings.get(LoginSettings.AUDIENCE));
        }
        Optional<String> type = token.otherType();
        if (type.isPresent()) {
            throw refused("its type is '" + type.get() + "'. Send an access token");
        }
    }

    private void requireCurrent(WebToken token) {
        for (String claim : List.of("exp", "nbf")) {
            if (token.claims().containsKey(claim) && !(token.claims().get(claim) instanceof JsonNumber)) {
                throw refused("its claim " + claim + " is not a number");
            }
        }
        Instant now = clock.instant();
        if (token.claims().get("nbf") instanceof JsonNumber start
                && start.doubleValue() > now.getEpochSecond() + CLOCK_SKEW_SECONDS) {
            throw refused("it is not valid yet. Check the clocks");
        }
        if (!now.isBefore(token.expiry())) {
            throw refused("it expired at " + token.expiry());
        }
        if (!token.claims().containsKey("exp")) {
            if (!settings.has(LoginSettings.PUBLIC_KEY)) {
                throw refused("it has no claim exp, and would never expire");
            }
            sawEndlessToken = true;
        }
    }

    private String username(WebToken token) {
        return usernameClaims.stream()
                .map(token::values)
                .filter(names -> !names.stream().allMatch(String::isEmpty))
                .findFirst()
                .filter(names -> names.size() == 1)
                .orElseThrow(() -> refused("it has no user name in the claim " + String.join(" or ", usernameClaims)))
                .get(0);
    }

    private BrokerException refused(String reason) {
        return failures.refused("The token was refused: " + reason);
    }
}
