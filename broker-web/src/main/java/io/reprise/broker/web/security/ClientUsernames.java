package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.spi.BrokerSpi;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The client usernames of all VPNs, because a login names no VPN. One that is down keeps its last list. Thread-safe; blocks. */
final class ClientUsernames implements Supplier<Set<String>> {
    private static final int MAX_PER_VPN = 1_000;
    private static final Duration LIFETIME = Duration.ofSeconds(1);

    private final InstantSource clock;
    private final Map<String, Listing> byVpn = Collections.synchronizedMap(new HashMap<>());
    private volatile @Nullable BrokerSpi broker;
    private volatile @Nullable Set<String> all;

    private record Listing(List<String> names, Instant expiry) {}

    ClientUsernames(InstantSource clock) {
        this.clock = clock;
    }

    void readFrom(BrokerSpi started) {
        broker = started;
    }

    /** @throws BrokerException {@code VPN_STARTING} until a VPN has been read */
    @Override
    public Set<String> get() {
        BrokerSpi current = broker;
        if (current != null) {
            List<String> vpns = current.vpnNames();
            if (byVpn.keySet().retainAll(vpns)) {
                merge();
            }
            vpns.forEach(vpn -> refresh(current, vpn));
        }
        Set<String> known = all;
        if (known == null) {
            throw new BrokerException(ErrorCode.VPN_STARTING, "No VPN has started yet");
        }
        return known;
    }

    private void merge() {
        synchronized (byVpn) {
            all = byVpn.values().stream()
                    .flatMap(listing -> listing.names().stream())
                    .collect(Collectors.toSet());
        }
    }

    private void refresh(BrokerSpi current, String vpn) {
        Listing last = byVpn.get(vpn);
        Instant now = clock.instant();
        // Only the thread that renews the expiry waits for the VPN's owner.
        if (last != null
                && (now.isBefore(last.expiry())
                        || !byVpn.replace(vpn, last, new Listing(last.names(), now.plus(LIFETIME))))) {
            return;
        }
        try {
            current.requireStarted(vpn);
            List<String> names =
                    current.administration(vpn).objects().page(ObjectKind.CLIENT_USERNAME, "", "", MAX_PER_VPN).stream()
                            .map(user -> user.name().name())
                            .toList();
            synchronized (byVpn) {
                byVpn.put(vpn, new Listing(names, now.plus(LIFETIME)));
                merge();
            }
        } catch (BrokerException down) {
            // It admits no clients now, and must not keep those of other VPNs out.
        }
    }
}
