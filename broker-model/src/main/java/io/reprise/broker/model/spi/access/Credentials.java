package io.reprise.broker.model.spi.access;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates clients by username and password. There is one instance per broker ({@link
 * io.reprise.broker.model.vpn.Broker#shared}). The web module, which belongs to a security domain, supplies the {@link
 * AccountCheck}. Thread-safe.
 */
public final class Credentials {
    private volatile @Nullable AccountCheck check;
    private volatile TokenCheck tokens = (password, vpnName) -> Optional.empty();

    /** Sets a check that knows only the broker's clients. */
    public void setCheck(CredentialCheck newCheck) {
        check = (username, password, vpnName) ->
                newCheck.check(username, password).map(client -> new AccountCheck.Account(client, Set.of(), true));
    }

    public void setTokenCheck(TokenCheck newCheck) {
        tokens = newCheck;
    }

    /** Returns the check of tokens, which finds none unless the server accepts them. */
    public TokenCheck tokens() {
        return tokens;
    }

    public void setAccountCheck(AccountCheck newCheck) {
        check = newCheck;
    }

    /**
     * Authenticates a client for one VPN. Whatever outlasts the call must watch the login.
     *
     * @param username null or empty for a client without credentials
     * @throws BrokerException {@code VPN_STARTING} while the server's security domain is unavailable; {@code
     *     UNAUTHORIZED} if the password is wrong or the user is not allowed to be a client. Do not retry the latter,
     *     because that would lock the user out. {@code ACCESS_DENIED} if the user is a client of other VPNs only
     */
    public Grant login(@Nullable String username, @Nullable String password, String vpnName) {
        return login(username, password, vpnName, roles -> false);
    }

    /** Also accepts a user who is not allowed to be a client, if {@code otherRoles} accepts the user's roles. */
    public Grant login(
            @Nullable String username, @Nullable String password, String vpnName, Predicate<Set<String>> otherRoles) {
        if (username == null || username.isEmpty()) {
            return Grant.unlimited(ClientIdentity.DEFAULT);
        }
        AccountCheck currentCheck = check;
        if (currentCheck == null) {
            throw new BrokerException(
                    ErrorCode.VPN_STARTING,
                    "user '" + username + "' can't be checked yet: broker-web.war of the broker has not started");
        }
        return currentCheck
                .find(username, password == null ? "" : password, vpnName)
                .filter(account -> account.client() || otherRoles.test(account.roles()))
                .map(account -> new Grant(account.identity(), Instant.MAX, account.watch()))
                .orElseThrow(() -> BrokerException.refused(
                        ErrorCode.UNAUTHORIZED,
                        "connecting as user '" + username + "'",
                        "user, password or roles are wrong",
                        "a user of the security domain with role reprise-client"));
    }
}
