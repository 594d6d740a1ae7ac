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
 * @param fingerprint equal for equal stored passwords; null if the realm shows none
 * @param salted whether it differs for two users who chose the same password
 */
record RealmAccount(@Nullable Object fingerprint, boolean salted, boolean lockedOut) {
    static final RealmAccount UNKNOWN = new RealmAccount(null, false, false);
    static final RealmAccount LOCKED_OUT = new RealmAccount(null, false, true);

    static RealmAccount read(SecurityDomain domain, String name) throws RealmUnavailableException {
        RealmIdentity identity = find(domain, name);
        try {
            return read(identity);
        } finally {
            identity.dispose();
        }
    }

    static RealmAccount read(RealmIdentity identity) throws RealmUnavailableException {
        boolean exists = identity.exists();
        if (RealmIdentities.isLockedOut(identity)) {
            return LOCKED_OUT;
        }
        PasswordCredential stored = exists ? identity.getCredential(PasswordCredential.class) : null;
        return stored == null ? UNKNOWN : of(stored.getPassword());
    }

    /** Keeps only the hash code of a clear or unsalted password. */
    static RealmAccount of(Password password) {
        boolean salted = password instanceof OneWayPassword
                && !(password instanceof SimpleDigestPassword || password instanceof DigestPassword);
        return new RealmAccount(salted ? password : password.hashCode(), salted, false);
    }

    boolean hasPasswordOf(RealmAccount other) {
        return fingerprint != null && fingerprint.equals(other.fingerprint);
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
