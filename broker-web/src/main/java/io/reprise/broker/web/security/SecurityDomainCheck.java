package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.access.AccountCheck;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.evidence.PasswordGuessEvidence;

/** Checks credentials in an Elytron security domain, without changing the thread's identity. Thread-safe. */
record SecurityDomainCheck(SecurityDomain domain, RealmUsers users) implements AccountCheck {
    private static final System.Logger LOG = SafeLogger.of(SecurityDomainCheck.class);

    SecurityDomainCheck(SecurityDomain domain, Supplier<Set<String>> clientUsernames) {
        this(domain, new RealmUsers(domain, clientUsernames, InstantSource.system()));
    }

    @Override
    public Optional<Account> find(String username, String password) {
        PasswordGuessEvidence evidence = new PasswordGuessEvidence(password.toCharArray());
        try {
            User user = users.of(domain.authenticate(username, evidence), true);
            return Optional.of(new Account(user.identity(), user.roles(), user.isClient()));
        } catch (BrokerException refusal) {
            throw refusal;
        } catch (SecurityException denied) {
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
