package io.reprise.broker.web.security;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.auth.server.RealmUnavailableException;

/**
 * Finds aliases in a realm that cannot list them: names with the same stored password, whose {@link Spelling} does not tell them apart. It
 * compares a login with the client usernames, for their rules, and with earlier logins, for the limits. Thread-safe; blocks.
 */
final class PasswordAliases {
    static final int MAX_LOGINS = 10_000;
    static final int MAX_ALIASES = 100;
    static final Duration LIFETIME = Duration.ofMinutes(5);

    /** Logins with more candidates than this share their lookups for {@link #SHORT_LIFETIME}. */
    private static final int MAX_OWN_LOOKUPS = 10;

    static final Duration SHORT_LIFETIME = Duration.ofSeconds(10);

    private final Realm realm;
    private final Supplier<Set<String>> clientUsernames;
    private final InstantSource clock;
    private final Map<String, Name> names = Collections.synchronizedMap(new HashMap<>());
    private Set<String> lastConfigured = Set.of();
    private long version;

    interface Realm {
        RealmAccount read(String name) throws RealmUnavailableException;
    }

    /** @param version that of the client usernames */
    private record Result(List<String> aliases, long version, Instant expiry) {}

    private final class Name {
        final String text;
        final Spelling spelling;
        volatile RealmAccount account = RealmAccount.UNKNOWN;
        volatile @Nullable Result result;
        volatile boolean hasNewAlias;
        private volatile Instant sharedUntil = Instant.MIN;

        Name(String text) {
            this.text = text;
            spelling = Spelling.of(text);
        }

        /** A session can outlast the account, and a lock-out hides it, so the last known password stays. */
        RealmAccount read() throws RealmUnavailableException {
            RealmAccount current = realm.read(text);
            if (current.fingerprint() != null || account.fingerprint() == null) {
                account = current;
            }
            sharedUntil = clock.instant().plus(SHORT_LIFETIME);
            return account;
        }

        synchronized RealmAccount readShared() throws RealmUnavailableException {
            return clock.instant().isBefore(sharedUntil) ? account : read();
        }
    }

    PasswordAliases(Realm realm, Supplier<Set<String>> clientUsernames, InstantSource clock) {
        this.realm = realm;
        this.clientUsernames = clientUsernames;
        this.clock = clock;
    }

    /**
     * Returns the other names of an authenticated user, client usernames first.
     *
     * @param inexact whether the realm is known to accept other spellings
     */
    List<String> of(String username, boolean inexact) throws RealmUnavailableException {
        Set<String> configured = clientUsernames.get();
        long current = versionOf(configured);
        if (names.size() >= configured.size() + MAX_LOGINS && !names.containsKey(username)) {
            names.keySet().retainAll(configured);
        }
        Name name = name(username);
        Result last = name.result;
        if (last != null
                && !name.hasNewAlias
                && last.version() == current
                && clock.instant().isBefore(last.expiry())) {
            return last.aliases();
        }
        name.hasNewAlias = false;
        List<String> aliases = last == null ? List.of() : last.aliases();
        boolean certain = false;
        try {
            aliases = search(name, inexact, configured, aliases);
            certain = aliases.stream().noneMatch(alias -> name(alias).account.lockedOut());
        } catch (RealmUnavailableException | RuntimeException outage) {
            if (last == null) {
                throw outage;
            }
        }
        name.result = new Result(aliases, current, clock.instant().plus(certain ? LIFETIME : SHORT_LIFETIME));
        return aliases;
    }

    private List<String> search(Name name, boolean inexact, Set<String> configured, List<String> known)
            throws RealmUnavailableException {
        RealmAccount own = name.read();
        // Without a salt, users who chose the same password look alike, so only a spelling counts.
        Predicate<Name> isCandidate = other -> !other.equals(name)
                && ((own.salted() && name.spelling.address() != other.spelling.address())
                        || ((own.salted() || inexact) && name.spelling.mayEqual(other.spelling)));
        List<Name> candidates =
                configured.stream().map(this::name).filter(isCandidate).toList();
        Set<Name> found = new LinkedHashSet<>();
        for (Name candidate : candidates) {
            boolean shares = candidates.size() > MAX_OWN_LOOKUPS && !known.contains(candidate.text);
            RealmAccount account = shares ? candidate.readShared() : candidate.read();
            // A name that was never seen unlocked may be anyone's. Otherwise users could shed their rules by locking
            // it.
            if (account.lockedOut() || own.hasPasswordOf(account)) {
                found.add(candidate);
            }
        }
        List.copyOf(names.values()).stream()
                .filter(other -> own.hasPasswordOf(other.account))
                .filter(isCandidate)
                .forEach(found::add);
        List<Name> aliases = found.stream().limit(MAX_ALIASES).toList();
        aliases.stream().filter(alias -> !known.contains(alias.text)).forEach(alias -> alias.hasNewAlias = true);
        return aliases.stream().map(alias -> alias.text).toList();
    }

    private Name name(String text) {
        return names.computeIfAbsent(text, Name::new);
    }

    private synchronized long versionOf(Set<String> configured) {
        if (!configured.equals(lastConfigured)) {
            version++;
        }
        lastConfigured = configured;
        return version;
    }
}
