package io.reprise.broker.it.setup;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;

/** Issues JSON Web Tokens, as an identity provider does. */
final class Tokens {
    static final String ISSUER = "https://login.example.com";
    static final String AUDIENCE = "reprise";

    private static final Base64.Encoder BASE64_URL = Base64.getUrlEncoder().withoutPadding();

    private final KeyPair keys;

    private Tokens(KeyPair keys) {
        this.keys = keys;
    }

    static Tokens withNewKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return new Tokens(generator.generateKeyPair());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns the key in PEM format on one line, as reprise.properties requires. */
    String publicKey() {
        return "-----BEGIN PUBLIC KEY-----"
                + Base64.getEncoder().encodeToString(keys.getPublic().getEncoded()) + "-----END PUBLIC KEY-----";
    }

    /** Returns a token that is valid for one hour. */
    String token(String user, String role) throws GeneralSecurityException {
        long expiry = Instant.now().plusSeconds(3_600).getEpochSecond();
        String content = encodePart("{\"alg\":\"RS256\",\"typ\":\"JWT\"}") + "."
                + encodePart("{\"iss\":\"%s\",\"aud\":\"%s\",\"sub\":\"%s\",\"roles\":[\"%s\"],\"exp\":%d}"
                        .formatted(ISSUER, AUDIENCE, user, role, expiry));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(content.getBytes(StandardCharsets.US_ASCII));
        return content + "." + BASE64_URL.encodeToString(signature.sign());
    }

    private static String encodePart(String json) {
        return BASE64_URL.encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }
}
