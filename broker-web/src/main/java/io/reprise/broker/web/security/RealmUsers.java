package io.reprise.broker.web.security;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.web.server.LdapNames;
import io.reprise.broker.web.server.RealmIdentities;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.auth.server.RealmIdentity;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.auth.server.SecurityIdentity;
import org.wildfly.security.authz.Attributes;

/** Names the users of a security domain. Elytron keeps a name as it was typed, although the realm may accept many spellings. Thread-safe. */
final class RealmUsers {
    private static final System.Logger LOG = SafeLogger.of(RealmUsers.class);
    private static final String NAME_ATTRIBUTE = "reprise-username";
    private static final Duration PROBE_LIFETIME = Duration.ofMinutes(5);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);
    private static final int MAX_PROBES = 10_000;

    private final SecurityDomain domain;
    private final InstantSource clock;
    private final Map<String, Probe> probes = Collections.synchronizedMap(new HashMap<>());

    /** A user whose realm supplies no name, and may accept aliases. */
    private volatile @Nullable String unnamedUser;

    /** A user whose realm also does not list the aliases, as LDAP does. */
    private volatile @Nullable String userWithHiddenAliases;

    private record Probe(boolean inexact, RealmEntry entry, Instant expiry) {}

    /**
     * @param names the names of the user's LDAP entry; empty in another realm
     * @param external whether the realm may accept aliases
     */
    private record RealmEntry(List<String> names, boolean external) {
        static final RealmEntry NONE = new RealmEntry(List.of(), false);
    }

    RealmUsers(SecurityDomain domain, InstantSource clock) {
        this.domain = domain;
        this.clock = clock;
    }

    /**
     * @throws BrokerException {@code UNAUTHORIZED} if the realm supplies several names; {@code VPN_STARTING} if a user's aliases cannot be read
     */
    User of(SecurityIdentity identity) {
        String typed = identity.getPrincipal().getName();
        List<String> names = identity.getAttributes().get(NAME_ATTRIBUTE).stream()
                .filter(name -> name != null && !name.isEmpty())
                .distinct()
                .toList();
        if (names.size() > 1) {
            throw BrokerException.refused(
                    ErrorCode.UNAUTHORIZED,
                    "the attribute " + NAME_ATTRIBUTE + " of user '" + typed + "'",
                    names.toString(),
                    "one value");
        }
        Set<String> roles = new HashSet<>();
        identity.getRoles().forEach(roles::add);
        String name = names.isEmpty() ? typed : names.get(0);
        if (roles.contains(Roles.ADMIN)) {
            if (names.isEmpty()) {
                examineRealmOfAdministrator(typed);
            }
            return new User(name, roles, false, List.of(), copyOf(identity.getAttributes()));
        }
        // A client username may be spelled differently even from the name that the realm supplies.
        Probe probe = cachedProbe(typed, names.isEmpty());
        return new User(
                name,
                roles,
                probe.inexact(),
                probe.entry().names().stream()
                        .filter(other -> !other.equals(name))
                        .toList(),
                copyOf(identity.getAttributes()));
    }

    /**
     * Looks up a user's attributes; empty if there is no such user. Checks no password, and so counts neither for nor against a lock-out.
     *
     * @throws RealmUnavailableException also while the user is locked out, which anybody can cause
     */
    Optional<Map<String, Set<String>>> attributesOf(String name) throws RealmUnavailableException {
        RealmIdentity identity = find(name);
        try {
            boolean exists = identity.exists();
            if (RealmIdentities.isLockedOut(identity)) {
                throw new RealmUnavailableException("The user is locked out");
            }
            return exists
                    ? Optional.of(copyOf(identity.getAuthorizationIdentity().getAttributes()))
                    : Optional.empty();
        } finally {
            identity.dispose();
        }
    }

    private static Map<String, Set<String>> copyOf(Attributes attributes) {
        Map<String, Set<String>> copy = new HashMap<>();
        attributes.entries().forEach(entry -> copy.put(entry.getKey(), new HashSet<>(entry)));
        return copy;
    }

    private void examineRealmOfAdministrator(String name) {
        try {
            cachedProbe(name, true);
        } catch (BrokerException unknown) {
            // Administrators have no rules, so only the advice misses their aliases.
        }
    }

    /** Returns whether {@link #of} has found the user in one of the server's own files. */
    boolean isLocal(SecurityIdentity identity) {
        Probe probe = probes.get(identity.getPrincipal().getName());
        return probe != null
                && !probe.entry().external()
                && !identity.getAttributes().containsKey(NAME_ATTRIBUTE);
    }

    /** Looks a user up before any login, for {@link #userWithHiddenAliases}. Waits for the realm. */
    void examine(String name) throws RealmUnavailableException {
        RealmEntry entry = readEntry(name);
        if (entry.external() && entry.names().isEmpty() && !suppliesName(name)) {
            userWithHiddenAliases = name;
        }
    }

    private boolean suppliesName(String name) throws RealmUnavailableException {
        RealmIdentity identity = find(name);
        try {
            return identity.exists()
                    && identity.getAuthorizationIdentity().getAttributes().containsKey(NAME_ATTRIBUTE);
        } finally {
            identity.dispose();
        }
    }

    /** Returns a user who was examined or has logged in on this server, and may have names that the broker cannot learn. */
    Optional<String> userWithHiddenAliases() {
        return Optional.ofNullable(userWithHiddenAliases);
    }

    /** Only a realm that supplies the name rules out every alias. */
    void advise(Checklist.Report report) {
        String user = unnamedUser;
        if (user != null) {
            report.add(
                    AdviceCode.REALM_WITHOUT_USERNAME,
                    "The realm of user '" + user + "'",
                    "If it accepts several names for a user, one of them may escape the user's access rules and limits.");
        }
    }

    private void noteUnnamed(String user, RealmEntry entry) {
        if (unnamedUser == null) {
            unnamedUser = user;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The realm of user '" + user + "' may accept other names for a user. Let it supply the attribute "
                            + NAME_ATTRIBUTE + ", so that access rules cover every alias; see docs/logins.md");
        }
        if (entry.names().isEmpty() && userWithHiddenAliases == null) {
            userWithHiddenAliases = user;
        }
    }

    private static BrokerException unavailable(String name, Exception cause) {
        return new BrokerException(
                ErrorCode.VPN_STARTING,
                "The login service is unavailable: it supplies no " + NAME_ATTRIBUTE + ", and the aliases of user '"
                        + name + "' cannot be read: " + cause.getMessage(),
                cause);
    }

    private Probe cachedProbe(String name, boolean needsAliases) {
        if (name.length() > ClientIdentity.LONGEST_USERNAME) {
            return new Probe(true, RealmEntry.NONE, Instant.MAX);
        }
        Probe probe = probes.get(name);
        Instant now = clock.instant();
        // Only the thread that postpones the expiry waits for the realm.
        if (probe == null
                || (now.isAfter(probe.expiry())
                        && probes.replace(
                                name, probe, new Probe(probe.inexact(), probe.entry(), now.plus(RETRY_DELAY))))) {
            probe = probe(name, needsAliases, probe);
            if (probes.size() >= MAX_PROBES) {
                probes.clear();
            }
            probes.put(name, probe);
        }
        return probe;
    }

    /** A session can outlast the directory or the entry, and then keeps its aliases. */
    private Probe probe(String name, boolean needsAliases, @Nullable Probe previous) {
        RealmEntry entry;
        try {
            entry = needsAliases ? readEntry(name) : RealmEntry.NONE;
        } catch (RealmUnavailableException | RuntimeException unknown) {
            if (previous == null) {
                throw unavailable(name, unknown);
            }
            return new Probe(
                    previous.inexact(), previous.entry(), clock.instant().plus(RETRY_DELAY));
        }
        if (entry.external()) {
            noteUnnamed(name, entry);
        }
        if (entry.names().isEmpty() && previous != null) {
            entry = previous.entry();
        }
        return entry.names().isEmpty()
                ? probeSpellings(name, entry, previous)
                : new Probe(true, entry, clock.instant().plus(PROBE_LIFETIME));
    }

    private RealmEntry readEntry(String name) throws RealmUnavailableException {
        RealmIdentity identity = find(name);
        try {
            // Also makes a failover realm choose the directory that answers.
            boolean exists = identity.exists();
            List<String> names = LdapNames.of(identity);
            // A realm's principal transformer gives even a local user other names.
            boolean external = exists
                    && !(RealmIdentities.isLocal(identity)
                            && identity.getRealmIdentityPrincipal().getName().equals(name));
            return new RealmEntry(names, external);
        } finally {
            identity.dispose();
        }
    }

    /** Looks up spellings that nobody would choose for a second user. In doubt a name is inexact, which never adds a right. */
    private Probe probeSpellings(String name, RealmEntry entry, @Nullable Probe previous) {
        try {
            boolean inexact = exists(name + " ") || (exists(alternateCase(name, 0)) && exists(alternateCase(name, 1)));
            return new Probe(inexact, entry, clock.instant().plus(PROBE_LIFETIME));
        } catch (RealmUnavailableException | RuntimeException unknown) {
            return new Probe(
                    previous == null || previous.inexact(),
                    entry,
                    clock.instant().plus(RETRY_DELAY));
        }
    }

    /** Changes only ASCII letters, because realms disagree about the case of others. */
    private static String alternateCase(String name, int upperParity) {
        char[] letters = name.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] < 128) {
                letters[i] =
                        i % 2 == upperParity ? Character.toUpperCase(letters[i]) : Character.toLowerCase(letters[i]);
            }
        }
        return new String(letters);
    }

    /** The caller disposes of the result. */
    private RealmIdentity find(String name) throws RealmUnavailableException {
        try {
            return domain.getIdentity(name);
        } catch (IllegalArgumentException invalidName) {
            return RealmIdentity.NON_EXISTENT;
        }
    }

    /** Checks no password, and so counts towards no lock-out. */
    boolean exists(String name) throws RealmUnavailableException {
        RealmIdentity identity = find(name);
        try {
            return identity.exists();
        } finally {
            identity.dispose();
        }
    }
}
