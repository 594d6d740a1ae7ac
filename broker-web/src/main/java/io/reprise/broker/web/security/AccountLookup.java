package io.reprise.broker.web.security;

import io.reprise.broker.web.security.RealmAccount.LockOut;
import java.time.Instant;

/**
 * The latest lookup of a name, with what earlier ones showed. The lookups of all names are numbered in the order in which they begin.
 *
 * @param account has the last known password, because a session can outlast the account, and a lock-out hides it
 * @param lastUnlocked the number of the last lookup that found no lock-out
 * @param passwordSince lookups with a higher number began after this name had got its password
 */
record AccountLookup(
        long number, Instant time, RealmAccount account, LockOut lockOut, long lastUnlocked, long passwordSince) {
    static final AccountLookup NONE = new AccountLookup(0, Instant.MIN, RealmAccount.UNKNOWN, LockOut.NONE, 0, 0);

    /** @param lastBegun the highest number of any lookup when this one ended */
    AccountLookup followedBy(long next, Instant now, RealmAccount found, long lastBegun) {
        boolean isNewPassword = found.fingerprint() != null && !found.hasPasswordOf(account);
        return new AccountLookup(
                next,
                now,
                isNewPassword ? found : account,
                found.lockOut(),
                found.lockedOut() ? lastUnlocked : next,
                isNewPassword ? lastBegun : passwordSince);
    }

    boolean lockedOut() {
        return lockOut != LockOut.NONE;
    }

    boolean hasPasswordOf(AccountLookup other) {
        return account.hasPasswordOf(other.account);
    }
}
