package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.access.AccountCheck;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.auth.server.SecurityIdentity;
import org.wildfly.security.evidence.PasswordGuessEvidence;

/** Checks credentials in an Elytron security domain, without changing the thread's identity. Thread-safe. */
final class SecurityDomainCheck implements AccountCheck, AutoCloseable {
    private static final System.Logger LOG = SafeLogger.of(SecurityDomainCheck.class);

    private final SecurityDomain domain;
    private final RealmUsers users;
    private final RecentLogins recent;
    private final HeldLogins held;
    private final SkippedRealms skippedRealms;

    SecurityDomainCheck(SecurityDomain domain, Duration cacheTime, InstantSource clock) {
        this.domain = domain;
        users = new RealmUsers(domain, clock);
        recent = new RecentLogins(cacheTime, clock);
        held = new HeldLogins(this::checkAgain, cacheTime, clock);
        skippedRealms = new SkippedRealms(domain);
    }

    RealmUsers users() {
        return users;
    }

    RecentLogins recent() {
        return recent;
    }

    HeldLogins held() {
        return held;
    }

    SecurityIdentity currentIdentity() {
        return domain.getCurrentSecurityIdentity();
    }

    @Override
    public Optional<Account> find(String username, String password, String vpnName) {
        RecentLogins.Attempt attempt = recent.withPassword(username, password);
        Optional<User> found = attempt.cachedUser().or(() -> authenticate(username, password, attempt));
        if (found.isEmpty()) {
            try {
                requireRealmOf(username);
            } catch (RealmUnavailableException | RuntimeException fault) {
                throw unavailable(username, fault);
            }
        }
        return found.map(user -> new Account(
                user.identity(vpnName),
                user.roles(),
                user.checkClient(vpnName),
                held.watch(new PasswordLogin(username, password, user), vpnName)));
    }

    /** Throws if a user's refusal may be due to an outage, also behind a realm that hides it. */
    void requireRealmOf(String username) throws RealmUnavailableException {
        skippedRealms.watch(skipped -> {
            if (!users.exists(username) && !skipped.isEmpty()) {
                throw SkippedRealms.outageOf(skipped);
            }
            return true;
        });
    }

    /**
     * Repeats the login only if the user's entry differs, because Elytron derives roles only in a login. Repeating it every time would cost a
     * password hash, and reset the count towards a lock-out.
     */
    private HeldLogins.Answer checkAgain(PasswordLogin login, Set<String> dispensable)
            throws RealmUnavailableException {
        return skippedRealms.watch(skipped -> {
            if (users.attributesOf(login.username())
                    .equals(Optional.of(login.user().attributes()))) {
                return new HeldLogins.Answer(Optional.of(login.user()), skipped);
            }
            // A fallback realm may have another password for the name, and would count a failure.
            requireOnly(dispensable, skipped);
            Optional<User> current = logInAgain(login);
            requireOnly(dispensable, skipped);
            return new HeldLogins.Answer(current, skipped);
        });
    }

    private static void requireOnly(Set<String> dispensable, Set<String> skipped) throws RealmUnavailableException {
        if (!dispensable.containsAll(skipped)) {
            throw SkippedRealms.outageOf(skipped);
        }
    }

    private Optional<User> logInAgain(PasswordLogin login) {
        RecentLogins.Attempt attempt = recent.withPassword(login.username(), login.password());
        attempt.refused(); // A holder that is ended must not get back in through the cache.
        try {
            return authenticate(login.username(), login.password(), attempt);
        } catch (BrokerException refusal) {
            if (refusal.code() == ErrorCode.UNAUTHORIZED) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    private Optional<User> authenticate(String username, String password, RecentLogins.Attempt attempt) {
        PasswordGuessEvidence evidence = new PasswordGuessEvidence(password.toCharArray());
        try {
            SecurityIdentity identity = domain.authenticate(username, evidence);
            User user = users.of(identity);
            attempt.accepted(user, users.isLocal(identity));
            return Optional.of(user);
        } catch (BrokerException refusal) {
            throw refusal;
        } catch (SecurityException denied) {
            attempt.refused();
            LOG.log(System.Logger.Level.DEBUG, "user '" + username + "' was denied access", denied);
            return Optional.empty();
        } catch (RealmUnavailableException | RuntimeException fault) {
            // LDAP and JDBC realms propagate their drivers' exceptions. These must not be reported as a wrong password.
            throw unavailable(username, fault);
        } finally {
            evidence.destroy();
        }
    }

    private static BrokerException unavailable(String username, Exception fault) {
        return new BrokerException(
                ErrorCode.VPN_STARTING,
                "user '" + username + "' can't be checked now: the server's security realm says " + fault,
                fault);
    }

    @Override
    public void close() {
        skippedRealms.close();
    }
}
