package io.reprise.broker.web.security;

import io.reprise.broker.web.server.RealmIdentities;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.auth.server.RealmIdentity;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.credential.PasswordCredential;
import org.wildfly.security.password.OneWayPassword;
import org.wildfly.security.password.Password;
import org.wildfly.security.password.interfaces.DigestPassword;
import org.wildfly.security.password.interfaces.SimpleDigestPassword;

/**
 * What a realm reveals about a name. Reading it checks no password, and so counts towards no lock-out.
 *
 * @param saltedHash the stored password, unless it is hidden or would be equal for two users who chose the same one
 */
record RealmAccount(@Nullable Password saltedHash, boolean lockedOut) {
    static RealmAccount read(SecurityDomain domain, String name) throws RealmUnavailableException {
        RealmIdentity identity = find(domain, name);
        try {
            boolean exists = identity.exists();
            if (RealmIdentities.isLockedOut(identity)) {
                return new RealmAccount(null, true);
            }
            PasswordCredential stored = exists ? identity.getCredential(PasswordCredential.class) : null;
            return new RealmAccount(
                    stored != null && isSalted(stored.getPassword()) ? stored.getPassword() : null, false);
        } finally {
            identity.dispose();
        }
    }

    static boolean isSalted(Password password) {
        return password instanceof OneWayPassword
                && !(password instanceof SimpleDigestPassword || password instanceof DigestPassword);
    }

    /** The caller disposes of the result. */
    static RealmIdentity find(SecurityDomain domain, String name) throws RealmUnavailableException {
        try {
            return domain.getIdentity(name);
        } catch (IllegalArgumentException invalidName) {
            return RealmIdentity.NON_EXISTENT;
        }
    }
}
