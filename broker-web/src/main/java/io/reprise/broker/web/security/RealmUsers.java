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
import java.util.Set;
import java.util.function.Supplier;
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
    private final PasswordAliases passwordAliases;

    /** A user whose realm supplies no name, and may accept aliases. */
    private volatile @Nullable String unnamedUser;

    /** The last administrator without a supplied name, whose realm is examined only for advice. */
    private volatile @Nullable String unnamedAdministrator;

    private record Probe(boolean inexact, RealmEntry entry, Instant expiry) {}

    /**
     * @param names the names of the user's LDAP entry; empty in another realm
     * @param external whether the realm may accept aliases
     * @param showsPassword whether {@link PasswordAliases} can find them
     */
    private record RealmEntry(List<String> names, boolean external, boolean showsPassword) {
        static final RealmEntry NONE = new RealmEntry(List.of(), false, false);
    }

    RealmUsers(SecurityDomain domain, Supplier<Set<String>> clientUsernames, InstantSource clock) {
        this.domain = domain;
        this.clock = clock;
        passwordAliases = new PasswordAliases(name -> RealmAccount.read(domain, name), clientUsernames, clock);
    }

    /**
     * @param asClient false if no access rules will apply, so that a monitor's request never waits for a VPN
     * @throws BrokerException {@code UNAUTHORIZED} if the realm supplies several names; {@code VPN_STARTING} if a user's aliases cannot be read
     */
    User of(SecurityIdentity identity, boolean asClient) {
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
                unnamedAdministrator = typed;
            }
            // Administrators have no rules.
            return new User(name, roles, false, List.of());
        }
        // A client username may be spelled differently even from the name that the realm supplies.
        Probe probe = cachedProbe(typed, names.isEmpty());
        if (probe.entry().external() && unnamedUser == null) {
            unnamedUser = typed;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The realm of user '" + typed
                            + "' may accept other names for a user. Let it supply the attribute " + NAME_ATTRIBUTE
                            + ", so that access rules cover every alias; see docs/logins.md");
        }
        return new User(
                name,
                roles,
                probe.inexact(),
                asClient && probe.entry().showsPassword()
                        ? aliasesByPassword(name, probe.inexact())
                        : probe.entry().names().stream()
                                .filter(other -> !other.equals(name))
                                .toList());
    }

    /** Only a realm that supplies the name rules out every alias. */
    void advise(Checklist.Report report) throws RealmUnavailableException {
        String user = unnamedUser;
        String administrator = unnamedAdministrator;
        if (user == null && administrator != null && readEntry(administrator).external()) {
            user = administrator;
        }
        if (user != null) {
            report.add(
                    AdviceCode.REALM_WITHOUT_USERNAME,
                    "The realm of user '" + user + "'",
                    "If it accepts several names for a user, one of them may escape the user's access rules and limits.");
        }
    }

    private List<String> aliasesByPassword(String name, boolean inexact) {
        try {
            return passwordAliases.of(name, inexact);
        } catch (RealmUnavailableException | RuntimeException unknown) {
            throw unavailable(name, unknown);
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
        if (entry.names().isEmpty() && !entry.showsPassword() && previous != null) {
            entry = previous.entry();
        }
        return entry.names().isEmpty()
                ? probeSpellings(name, entry, previous)
                : new Probe(true, entry, clock.instant().plus(PROBE_LIFETIME));
    }

    private RealmEntry readEntry(String name) throws RealmUnavailableException {
        RealmIdentity identity = RealmAccount.find(domain, name);
        try {
            // Also makes a failover realm choose the directory that answers.
            boolean exists = identity.exists();
            List<String> names = LdapNames.of(identity);
            // A realm's principal transformer gives even a local user other names.
            boolean external = exists
                    && !(RealmIdentities.isLocal(identity)
                            && identity.getRealmIdentityPrincipal().getName().equals(name));
            return new RealmEntry(
                    names,
                    external,
                    external && names.isEmpty() && RealmAccount.read(identity).fingerprint() != null);
        } finally {
            identity.dispose();
        }
    }

    /** Looks up spellings that nobody would choose for a second user. In doubt a name is inexact, which never adds a right. */
    private Probe probeSpellings(String name, RealmEntry entry, @Nullable Probe previous) {
        try {
            boolean inexact = exists(name + " ")
                    || (exists(Spelling.alternateCase(name, 0)) && exists(Spelling.alternateCase(name, 1)));
            return new Probe(inexact, entry, clock.instant().plus(PROBE_LIFETIME));
        } catch (RealmUnavailableException | RuntimeException unknown) {
            return new Probe(
                    previous == null || previous.inexact(),
                    entry,
                    clock.instant().plus(RETRY_DELAY));
        }
    }

    /** Checks no password, and so counts towards no lock-out. */
    boolean exists(String name) throws RealmUnavailableException {
        RealmIdentity identity = RealmAccount.find(domain, name);
        try {
            return identity.exists();
        } finally {
            identity.dispose();
        }
    }
}
