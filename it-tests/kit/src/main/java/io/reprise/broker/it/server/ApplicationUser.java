package io.reprise.broker.it.server;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * A user in the server's application realm.
 *
 * @param name the user name
 * @param password the password in clear text
 * @param roles role names such as {@code reprise-admin}
 */
public record ApplicationUser(String name, String password, List<String> roles) {

    private static final String REALM = "ApplicationRealm";

    public ApplicationUser {
        roles = List.copyOf(roles);
    }

    /** Creates a user whose password is 18 random bytes, encoded in characters that need no quoting. */
    public static ApplicationUser withGeneratedPassword(String name, String... roles) {
        byte[] random = new byte[18];
        new SecureRandom().nextBytes(random);
        return new ApplicationUser(
                name, Base64.getUrlEncoder().withoutPadding().encodeToString(random), List.of(roles));
    }

    /** Returns the line for {@code application-users.properties}, which holds the realm's digest of the password. */
    public String userLine() {
        try {
            byte[] digest = MessageDigest.getInstance("MD5")
                    .digest((name + ":" + REALM + ":" + password).getBytes(StandardCharsets.UTF_8));
            return name + "=" + HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns the line for {@code application-roles.properties}. */
    public String rolesLine() {
        return name + "=" + String.join(",", roles);
    }
}
