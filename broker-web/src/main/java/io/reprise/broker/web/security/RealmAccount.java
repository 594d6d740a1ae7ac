package io.reprise.broker.web.security;

import io.reprise.broker.model.message.Sha256;
import io.reprise.broker.web.server.RealmIdentities;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.auth.server.RealmIdentity;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.credential.PasswordCredential;
import org.wildfly.security.password.OneWayPassword;
import org.wildfly.security.password.Password;
import org.wildfly.security.password.interfaces.ClearPassword;
import org.wildfly.security.password.interfaces.DigestPassword;
import org.wildfly.security.password.interfaces.SimpleDigestPassword;

/**
 * What a realm reveals about a name. Reading it checks no password, and so counts towards no lock-out.
 *
 * @param fingerprint equal for equal stored passwords; null if the realm shows none
 * @param salted whether it differs for two users who chose the same password
 */
record RealmAccount(@Nullable Object fingerprint, boolean salted, LockOut lockOut) {
    private static final UUID DIGEST_SALT = UUID.randomUUID();

    static final RealmAccount UNKNOWN = new RealmAccount(null, false, LockOut.NONE);
    static final RealmAccount LOCKED_OUT = new RealmAccount(null, false, LockOut.NAME);
    static final RealmAccount SPELLINGS_LOCKED_OUT = new RealmAccount(null, false, LockOut.SPELLINGS);

    /** What hides the password: a lock-out of the name, or also of the {@linkplain Spelling#variants spellings} that could have shown it. */
    enum LockOut {
        NONE,
        NAME,
        SPELLINGS
    }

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

    static RealmAccount of(Password password) {
        boolean salted = password instanceof OneWayPassword
                && !(password instanceof SimpleDigestPassword || password instanceof DigestPassword);
        return new RealmAccount(
                password instanceof ClearPassword clear ? digest(clear) : password, salted, LockOut.NONE);
    }

    /** Keeps clear passwords out of the cache. */
    private static String digest(ClearPassword clear) {
        return Sha256.hex(DIGEST_SALT + new String(clear.getPassword()), Sha256.BYTES);
    }

    boolean lockedOut() {
        return lockOut != LockOut.NONE;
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
