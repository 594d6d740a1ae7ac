package io.reprise.broker.ra.wire;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.access.Grant;
import io.reprise.broker.model.spi.access.RemoteClients;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.vpn.Broker;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Authenticates and authorises new connections, and rechecks open ones. Thread-safe; its methods block. */
final class Logins {
    private static final Pattern WITH_VPN = Pattern.compile("vpn:([^:]+):(.*)", Pattern.DOTALL);

    private final BrokerSpi broker;
    private final String anonymousUsername;
    private final BooleanSupplier serverSuspended;
    private final LoginThrottle throttle;
    private final InstantSource clock;
    private volatile boolean suspended = true;

    Logins(BrokerSpi broker, WireSettings settings, WireHost host) {
        this.broker = broker;
        anonymousUsername = settings.anonymousUsername();
        serverSuspended = host.suspended();
        clock = host.clock();
        throttle = new LoginThrottle(settings.loginBlockTime(), clock);
    }

    /** Authenticates before it looks up the VPN, so that unauthenticated clients cannot discover VPN names. */
    WireClient login(String name, @Nullable String password, Predicate<Set<String>> otherRoles, String address) {
        if (suspended) {
            refreshServerState();
        }
        requireRunning();
        Matcher parts = WITH_VPN.matcher(name);
        boolean withVpn = parts.matches();
        String vpnName = withVpn ? parts.group(1) : Broker.DEFAULT_VPN;
        Grant grant = authenticate(
                vpnName,
                withVpn ? parts.group(2) : name,
                password == null ? "" : password,
                roles -> !withVpn && otherRoles.test(roles),
                address);
        ClientIdentity identity = grant.identity();

        return new WireClient(vpnName, identity, admit(vpnName, identity), grant.expiry(), grant.watch());
    }

    /** Tokens are not throttled: they lock nobody out, and retries with an expired one must not block its successor. */
    private Grant authenticate(
            String vpnName, String user, String password, Predicate<Set<String>> otherRoles, String address) {
        Credentials credentials = broker.shared(Credentials.class, Credentials::new);
        Optional<Grant> token = credentials.tokens().check(password, vpnName);
        if (token.isEmpty() && user.isEmpty()) {
            return Grant.unlimited(anonymous(address));
        }
        Grant grant = token.orElseGet(() ->
                throttle.check(user, password, address, () -> credentials.login(user, password, vpnName, otherRoles)));
        return new Grant(RemoteClients.authenticated(grant.identity(), address), grant.expiry(), grant.watch());
    }

    private ClientIdentity anonymous(String address) {
        if (anonymousUsername.isEmpty()) {
            throw new BrokerException(ErrorCode.UNAUTHORIZED, "A user name and password are required");
        }
        return RemoteClients.anonymous(anonymousUsername, address);
    }

    /** Throws unless the client may be connected to the VPN now. */
    private VpnSpi admit(String vpnName, ClientIdentity identity) {
        requireRunning();
        broker.requireStarted(vpnName);
        return broker.vpn(vpnName, identity);
    }

    /** Disconnects the clients that would no longer be admitted, checking each user and address once. */
    void recheck(Collection<WireConnection> connections) {
        refreshServerState();
        record Admission(String vpnName, ClientIdentity identity) {}
        Map<Admission, List<WireConnection>> groups = new HashMap<>();
        Instant now = clock.instant();
        for (WireConnection connection : connections) {
            WireClient client = connection.client();
            if (client != null && now.isAfter(client.expiry())) {
                connection.disconnect(CloseReason.LOGIN_REFUSED, "The token expired at " + client.expiry());
            } else if (client != null) {
                groups.computeIfAbsent(new Admission(client.vpnName(), client.identity()), first -> new ArrayList<>())
                        .add(connection);
            }
        }
        groups.forEach((admission, group) -> {
            try {
                admit(admission.vpnName(), admission.identity());
            } catch (BrokerException e) {
                CloseReason reason =
                        e.code() == ErrorCode.ACCESS_DENIED ? CloseReason.LOGIN_REFUSED : CloseReason.UNAVAILABLE;
                group.forEach(connection -> connection.disconnect(reason, String.valueOf(e.getMessage())));
            }
        });
    }

    private synchronized void refreshServerState() {
        suspended = serverSuspended.getAsBoolean();
    }

    boolean isSuspended() {
        return suspended;
    }

    private void requireRunning() {
        if (suspended) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "The server is starting or suspended");
        }
    }
}
