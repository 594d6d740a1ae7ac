package io.reprise.broker.web.security;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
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

    private record Probe(boolean inexact, Instant expiry) {}

    RealmUsers(SecurityDomain domain, InstantSource clock) {
        this.domain = domain;
        this.clock = clock;
    }

    /** @throws BrokerException {@code UNAUTHORIZED} if the realm supplies several names */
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
        // A client username may be spelled differently even from the name that the realm supplies. Administrators have
        // no rules.
        boolean inexact = !roles.contains(Roles.ADMIN) && isInexact(typed);
        if (inexact && names.isEmpty() && !warned) {
            warned = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The realm of user '" + typed
                            + "' may accept other spellings of a name. Let it supply the attribute " + NAME_ATTRIBUTE
                            + ", so that access rules also cover aliases; see docs/logins.md");
        }
        return new User(names.isEmpty() ? typed : names.get(0), roles, inexact);
    }

    private boolean isInexact(String name) {
        if (name.length() > ClientIdentity.LONGEST_USERNAME) {
            return true;
        }
        Probe probe = probes.get(name);
        if (probe == null || clock.instant().isAfter(probe.expiry())) {
            probe = probe(name, probe);
            if (probes.size() >= MAX_PROBES) {
                probes.clear();
            }
            probes.put(name, probe);
        }
        return probe.inexact();
    }

    /** Looks up spellings that nobody would choose for a second user. In doubt a name is inexact, which never adds a right. */
    private Probe probe(String name, @Nullable Probe previous) {
        try {
            boolean inexact = exists(name + " ") || (exists(alternateCase(name, 0)) && exists(alternateCase(name, 1)));
            return new Probe(inexact, clock.instant().plus(PROBE_LIFETIME));
        } catch (RealmUnavailableException | RuntimeException unknown) {
            return new Probe(
                    previous == null || previous.inexact(), clock.instant().plus(RETRY_DELAY));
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

    /** Checks no password, and so counts towards no lock-out. */
    boolean exists(String name) throws RealmUnavailableException {
        RealmIdentity identity;
        try {
            identity = domain.getIdentity(name);
        } catch (IllegalArgumentException invalidName) {
            return false;
        }
        try {
            return identity.exists();
        } finally {
            identity.dispose();
        }
    }
}
