package io.reprise.broker.web.security;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.password.Password;

/**
 * Finds aliases in a realm that cannot list them: names with the same salted password hash belong to one account. It compares a login with the
 * client usernames, for their rules, and with earlier logins, for the limits. Thread-safe; blocks.
 */
final class HashAliases {
    private static final Duration LIFETIME = Duration.ofMinutes(5);
    private static final int MAX_LOGINS = 10_000;
    private static final int MAX_ALIASES = 100;

    private final Realm realm;
    private final Supplier<Set<String>> clientUsernames;
    private final InstantSource clock;
    private final Map<String, Known> byName = Collections.synchronizedMap(new HashMap<>());

    interface Realm {
        RealmAccount read(String name) throws RealmUnavailableException;
    }

    private record Known(RealmAccount account, Instant expiry) {
        /** A name that was never seen unlocked may be anyone's. Otherwise users could shed their rules by locking it. */
        boolean mayHave(Password hash) {
            return account.lockedOut() || hash.equals(account.saltedHash());
        }
    }

    HashAliases(Realm realm, Supplier<Set<String>> clientUsernames, InstantSource clock) {
        this.realm = realm;
        this.clientUsernames = clientUsernames;
        this.clock = clock;
    }

    /** Returns the other names of an authenticated user, client usernames first. */
    List<String> of(String name) throws RealmUnavailableException {
        Known before = byName.get(name);
        Password lastHash = before == null ? null : before.account().saltedHash();
        Password hash = currentHash(name, lastHash);
        if (hash == null) {
            return List.of();
        }
        Set<String> configured = clientUsernames.get();
        if (byName.size() >= configured.size() + MAX_LOGINS) {
            byName.keySet().retainAll(configured);
        }
        // An unfamiliar hash may be the new password of any client username.
        boolean unfamiliar = !hash.equals(lastHash);
        try {
            for (String username : configured) {
                refresh(username, unfamiliar);
            }
        } catch (RealmUnavailableException | RuntimeException outage) {
            if (unfamiliar) {
                throw outage;
            }
        }
        byName.put(
                name, new Known(new RealmAccount(hash, false), clock.instant().plus(LIFETIME)));
        byName.entrySet()
                .removeIf(other -> other.getValue().account().lockedOut() && !configured.contains(other.getKey()));
        synchronized (byName) {
            return byName.entrySet().stream()
                    .filter(other ->
                            other.getValue().mayHave(hash) && !other.getKey().equals(name))
                    .map(Map.Entry::getKey)
                    .sorted(Comparator.comparing((String other) -> !configured.contains(other))
                            .thenComparing(Comparator.naturalOrder()))
                    .limit(MAX_ALIASES)
                    .toList();
        }
    }

    /** A session can outlast the realm or the account, and then keeps its hash. */
    private @Nullable Password currentHash(String name, @Nullable Password lastHash) throws RealmUnavailableException {
        try {
            Password hash = realm.read(name).saltedHash();
            return hash == null ? lastHash : hash;
        } catch (RealmUnavailableException | RuntimeException outage) {
            if (lastHash == null) {
                throw outage;
            }
            return lastHash;
        }
    }

    private void refresh(String username, boolean force) throws RealmUnavailableException {
        Known last = byName.get(username);
        Instant now = clock.instant();
        if (force || last == null || !now.isBefore(last.expiry())) {
            RealmAccount account = realm.read(username);
            byName.put(
                    username,
                    account.lockedOut()
                            ? new Known(last == null ? account : last.account(), now)
                            : new Known(account, now.plus(LIFETIME)));
        }
    }
}
