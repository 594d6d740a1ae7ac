package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.access.AccountCheck;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.auth.server.SecurityIdentity;
import org.wildfly.security.evidence.PasswordGuessEvidence;

/** Checks credentials in an Elytron security domain, without changing the thread's identity. Thread-safe. */
record SecurityDomainCheck(SecurityDomain domain, RealmUsers users, RecentLogins recent) implements AccountCheck {
    private static final System.Logger LOG = SafeLogger.of(SecurityDomainCheck.class);

    SecurityDomainCheck(SecurityDomain domain, Duration cacheTime, InstantSource clock) {
        this(domain, new RealmUsers(domain, clock), new RecentLogins(cacheTime, clock));
    }

    @Override
    public Optional<Account> find(String username, String password, String vpnName) {
        RecentLogins.Attempt attempt = recent.withPassword(username, password);
        return attempt.cachedUser()
                .or(() -> authenticate(username, password, attempt))
                .map(user -> new Account(user.identity(vpnName), user.roles(), user.checkClient(vpnName)));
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
            throw new BrokerException(
                    ErrorCode.VPN_STARTING,
                    "user '" + username + "' can't be checked now: the server's security realm says " + fault,
                    fault);
        } finally {
            evidence.destroy();
        }
    }
}
