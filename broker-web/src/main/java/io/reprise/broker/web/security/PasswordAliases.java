package io.reprise.broker.web.security;

import io.reprise.broker.model.spi.access.SimilarNames;
import io.reprise.broker.web.security.RealmAccount.LockOut;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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

    /** With more candidates than this, only spellings are worth a new lookup for each login. */
    private static final int MANY_CANDIDATES = 100;

    /** How long logins share a lookup, and an uncertain result is kept. */
    static final Duration SHORT_LIFETIME = Duration.ofSeconds(10);

    private final Realm realm;
    private final Supplier<Set<String>> clientUsernames;
    private final InstantSource clock;
    private final Map<String, Name> names = Collections.synchronizedMap(new HashMap<>());
    private final AtomicLong lookups = new AtomicLong();
    private Set<String> lastConfigured = Set.of();
    private long version;

    interface Realm {
        RealmAccount read(String name) throws RealmUnavailableException;
    }

    /** @param version that of the client usernames */
    private record Result(List<String> aliases, long version, Instant expiry) {}

    private final class Name {
        final String text;
        final String key;
        final Spelling spelling;
        volatile AccountLookup lookup = AccountLookup.NONE;
        volatile @Nullable Result result;
        volatile boolean hasNewAlias;

        Name(String text) {
            this.text = text;
            key = SimilarNames.key(text);
            spelling = Spelling.of(text);
        }

        /** Returns a recent lookup with a higher number. */
        synchronized AccountLookup readAfter(long number) throws RealmUnavailableException {
            AccountLookup last = lookup;
            if (last.number() <= number || !clock.instant().isBefore(last.time().plus(SHORT_LIFETIME))) {
                long next = lookups.incrementAndGet();
                RealmAccount found = read();
                lookup = last.followedBy(next, clock.instant(), found, lookups.get());
            }
            return lookup;
        }

        /** A lock-out covers only the name as it was typed, so another spelling can still show the password. */
        private RealmAccount read() throws RealmUnavailableException {
            RealmAccount account = realm.read(text);
            if (account.lockedOut()) {
                for (String variant : Spelling.variants(text)) {
                    RealmAccount other = realm.read(variant);
                    if (other.fingerprint() != null) {
                        return other;
                    }
                    account = other.lockedOut() ? RealmAccount.SPELLINGS_LOCKED_OUT : account;
                }
            }
            return account;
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
            Search search = new Search(name, inexact, aliases);
            aliases = search.among(configured);
            certain = search.certain;
        } catch (RealmUnavailableException | RuntimeException outage) {
            if (last == null) {
                // An unsalted password could change and return unseen before the next attempt.
                if (!configured.contains(username)) {
                    names.remove(username);
                }
                throw outage;
            }
        }
        name.result = new Result(aliases, current, clock.instant().plus(certain ? LIFETIME : SHORT_LIFETIME));
        return aliases;
    }

    /** A different password tells two spellings apart only if the login had its own both before and after that lookup. */
    private final class Search {
        private final Name login;
        private final boolean inexact;
        private final List<String> known;
        private final AccountLookup own;
        private boolean certain = true;

        Search(Name login, boolean inexact, List<String> known) throws RealmUnavailableException {
            this.login = login;
            this.inexact = inexact;
            this.known = known;
            own = readLogin();
        }

        List<String> among(Set<String> configured) throws RealmUnavailableException {
            List<Name> users =
                    configured.stream().map(PasswordAliases.this::name).toList();
            Set<Name> found = compare(users.stream().filter(this::isCandidate).toList());
            if (found.size() > MAX_ALIASES && !configured.contains(login.text)) {
                throw new RealmUnavailableException("it may stand for more than " + MAX_ALIASES + " client usernames");
            }
            // An alias brings the rules of similar client usernames, but earlier logins must share only limits.
            Set<String> othersKeys =
                    users.stream().map(user -> user.key).collect(Collectors.toCollection(HashSet::new));
            othersKeys.remove(login.key);
            found.forEach(user -> othersKeys.remove(user.key));
            List<Name> earlier = List.copyOf(names.values()).stream()
                    .filter(other ->
                            isCandidate(other) && !configured.contains(other.text) && !othersKeys.contains(other.key))
                    .toList();
            found.addAll(compare(earlier.stream()
                    .filter(other -> needsNewLookup(other, earlier))
                    .limit(MANY_CANDIDATES)
                    .toList()));
            earlier.stream().filter(other -> own.hasPasswordOf(other.lookup)).forEach(found::add);

            List<Name> aliases = found.stream().limit(MAX_ALIASES).toList();
            aliases.stream().filter(alias -> !known.contains(alias.text)).forEach(alias -> alias.hasNewAlias = true);
            return aliases.stream().map(alias -> alias.text).toList();
        }

        /** Without a salt, users who chose the same password look alike, so only a spelling counts. */
        private boolean isCandidate(Name other) {
            return !other.equals(login)
                    && (own.account().salted()
                            ? maySpell(other) || login.spelling.address() != other.spelling.address()
                            : inexact && maySpell(other));
        }

        private boolean maySpell(Name other) {
            return login.spelling.mayEqual(other.spelling);
        }

        private boolean needsNewLookup(Name other, List<Name> candidates) {
            return candidates.size() <= MANY_CANDIDATES || maySpell(other);
        }

        private Set<Name> compare(List<Name> candidates) throws RealmUnavailableException {
            Set<Name> found = new LinkedHashSet<>();
            for (Name other : candidates) {
                long since = needsNewLookup(other, candidates) ? own.passwordSince() : 0;
                AccountLookup theirs = other.readAfter(known.contains(other.text) ? own.number() : since);
                if (own.hasPasswordOf(theirs) || mayHidePassword(other, theirs)) {
                    found.add(other);
                }
                certain &= !theirs.lockedOut() && theirs.number() > own.passwordSince();
            }
            if (found.size() < candidates.size() && readLogin().passwordSince() != own.passwordSince()) {
                throw new RealmUnavailableException("its stored password has just changed");
            }
            return found;
        }

        /** Users must not shed their rules by locking the name that has them. */
        private boolean mayHidePassword(Name other, AccountLookup theirs) {
            boolean isUndecided = maySpell(other)
                    ? theirs.lockOut() == LockOut.SPELLINGS && theirs.lastUnlocked() <= own.passwordSince()
                    : theirs.account().fingerprint() == null;
            return theirs.lockedOut() && (isUndecided || known.contains(other.text));
        }

        private AccountLookup readLogin() throws RealmUnavailableException {
            AccountLookup current = login.readAfter(lookups.get());
            if (current.lockedOut()) {
                throw new RealmUnavailableException("the user is locked out");
            }
            return current;
        }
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
