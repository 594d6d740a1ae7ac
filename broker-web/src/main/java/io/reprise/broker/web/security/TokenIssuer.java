package io.reprise.broker.web.security;

import com.nimbusds.jose.JWSHeader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;

/** The party whose tokens are accepted. Its methods may block, and throw {@code VPN_STARTING} while it is unavailable. */
interface TokenIssuer {
    /** Returns the value of the claim {@code iss}. */
    String name();

    /** Returns the keys that may have signed a token. */
    List<PublicKey> keys(JWSHeader header);

    /** Returns whether {@link #keys} has one at hand. Does not block. */
    boolean knowsKey(JWSHeader header);

    /** Returns whether its keys travel over a network without TLS. Does not block. */
    boolean lacksTls();

    /** An issuer with one configured key, whatever id a token gives it. */
    record Fixed(String name, PublicKey key) implements TokenIssuer {
        static Fixed of(LoginSettings settings) {
            String base64 =
                    settings.get(LoginSettings.PUBLIC_KEY).replaceAll("-----(BEGIN|END) PUBLIC KEY-----|\\s", "");
            try {
                return new Fixed(
                        settings.get(LoginSettings.ISSUER),
                        KeyFactory.getInstance("RSA")
                                .generatePublic(new X509EncodedKeySpec(
                                        Base64.getDecoder().decode(base64))));
            } catch (GeneralSecurityException | IllegalArgumentException malformed) {
                throw LoginSettings.invalid(
                        LoginSettings.PUBLIC_KEY, "not readable", "an RSA public key in PEM format");
            }
        }

        @Override
        public List<PublicKey> keys(JWSHeader header) {
            return List.of(key);
        }

        @Override
        public boolean knowsKey(JWSHeader header) {
            return true;
        }

        @Override
        public boolean lacksTls() {
            return false;
        }
    }
}
