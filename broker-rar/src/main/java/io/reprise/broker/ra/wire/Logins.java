package io.reprise.broker.ra.wire;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.vpn.Broker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private volatile boolean suspended = true;

    Logins(BrokerSpi broker, WireSettings settings, WireHost host) {
        this.broker = broker;
        anonymousUsername = settings.anonymousUsername();
        serverSuspended = host.suspended();
        throttle = new LoginThrottle(settings.loginBlockTime(), host.clock());
    }

    /** Authenticates before it looks up the VPN, so that unauthenticated clients cannot discover VPN names. */
    WireClient login(String name, @Nullable String password, Predicate<Set<String>> otherRoles, String address) {
        if (suspended) {
            refreshServerState();
        }
        requireRunning();
        Matcher parts = WITH_VPN.matcher(name);
        boolean withVpn = parts.matches();
        ClientIdentity identity = authenticate(
                withVpn ? parts.group(2) : name, password, roles -> !withVpn && otherRoles.test(roles), address);
        return admit(withVpn ? parts.group(1) : Broker.DEFAULT_VPN, identity);
    }

    private ClientIdentity authenticate(
            String user, @Nullable String password, Predicate<Set<String>> otherRoles, String address) {
        if (!user.isEmpty()) {
            Credentials credentials = broker.shared(Credentials.class, Credentials::new);
            ClientIdentity known = throttle.check(
                    user,
                    password == null ? "" : password,
                    address,
                    () -> credentials.login(user, password, otherRoles));
            return new ClientIdentity(known.username(), address, known.administrator());
        }
        if (anonymousUsername.isEmpty()) {
            throw new BrokerException(ErrorCode.UNAUTHORIZED, "A user name and password are required");
        }
        return new ClientIdentity(anonymousUsername, address, false);
    }

    /** Throws unless the client may be connected to the VPN now. */
    WireClient admit(String vpnName, ClientIdentity identity) {
        requireRunning();
        broker.requireStarted(vpnName);
        return new WireClient(vpnName, identity, broker.vpn(vpnName, identity));
    }

    /** Disconnects the clients that would no longer be admitted, checking each user and address once. */
    void recheck(Collection<WireConnection> connections) {
        refreshServerState();
        record Admission(String vpnName, ClientIdentity identity) {}
        Map<Admission, List<WireConnection>> groups = new HashMap<>();
        for (WireConnection connection : connections) {
            WireClient client = connection.client();
            if (client != null) {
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
