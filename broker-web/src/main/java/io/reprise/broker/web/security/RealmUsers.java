package io.reprise.broker.web.security;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.web.server.LdapNames;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.wildfly.security.auth.server.RealmIdentity;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.auth.server.SecurityIdentity;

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
    private volatile boolean warned;

    /** @param entryNames the names of the user's LDAP entry; empty in another realm, or in one that supplies the name */
    private record Probe(boolean inexact, List<String> entryNames, Instant expiry) {}

    RealmUsers(SecurityDomain domain, InstantSource clock) {
        this.domain = domain;
        this.clock = clock;
    }

    /** @throws BrokerException {@code UNAUTHORIZED} if the realm supplies several names; {@code VPN_STARTING} if a user's aliases cannot be read */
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
            // Administrators have no rules.
            return new User(name, roles, false, List.of());
        }
        // A client username may be spelled differently even from the name that the realm supplies.
        Probe probe = cachedProbe(typed, names.isEmpty());
        if (probe.inexact() && names.isEmpty() && probe.entryNames().isEmpty() && !warned) {
            warned = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The realm of user '" + typed
                            + "' may accept other spellings of a name. Let it supply the attribute " + NAME_ATTRIBUTE
                            + ", so that access rules also cover aliases; see docs/logins.md");
        }
        return new User(
                name,
                roles,
                probe.inexact(),
                probe.entryNames().stream().filter(other -> !other.equals(name)).toList());
    }

    private Probe cachedProbe(String name, boolean needsAliases) {
        if (name.length() > ClientIdentity.LONGEST_USERNAME) {
            return new Probe(true, List.of(), Instant.MAX);
        }
        Probe probe = probes.get(name);
        if (probe == null || clock.instant().isAfter(probe.expiry())) {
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
        List<String> entryNames;
        try {
            entryNames = needsAliases ? entryNames(name) : List.of();
        } catch (RealmUnavailableException | RuntimeException unknown) {
            if (previous == null) {
                throw new BrokerException(
                        ErrorCode.VPN_STARTING,
                        "The login service is unavailable: it supplies no " + NAME_ATTRIBUTE
                                + ", and the aliases of user '" + name + "' cannot be read: " + unknown.getMessage(),
                        unknown);
            }
            return new Probe(
                    previous.inexact(), previous.entryNames(), clock.instant().plus(RETRY_DELAY));
        }
        if (entryNames.isEmpty() && previous != null) {
            entryNames = previous.entryNames();
        }
        return entryNames.isEmpty()
                ? probeSpellings(name, previous)
                : new Probe(true, entryNames, clock.instant().plus(PROBE_LIFETIME));
    }

    private List<String> entryNames(String name) throws RealmUnavailableException {
        RealmIdentity identity = find(name);
        try {
            // Makes a failover realm choose the directory that answers.
            identity.exists();
            return LdapNames.of(identity);
        } finally {
            identity.dispose();
        }
    }

    /** Looks up spellings that nobody would choose for a second user. In doubt a name is inexact, which never adds a right. */
    private Probe probeSpellings(String name, @Nullable Probe previous) {
        try {
            boolean inexact = exists(name + " ") || (exists(alternateCase(name, 0)) && exists(alternateCase(name, 1)));
            return new Probe(inexact, List.of(), clock.instant().plus(PROBE_LIFETIME));
        } catch (RealmUnavailableException | RuntimeException unknown) {
            return new Probe(
                    previous == null || previous.inexact(),
                    List.of(),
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
