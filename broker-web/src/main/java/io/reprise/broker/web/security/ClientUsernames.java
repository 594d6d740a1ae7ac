package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.spi.BrokerSpi;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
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
    private static final int PAGE_SIZE = 1_000;

    /** For each page of a VPN's list, so that a long one causes no more load. */
    private static final Duration LIFETIME = Duration.ofSeconds(1);

    private final InstantSource clock;
    private final Map<String, Listing> byVpn = Collections.synchronizedMap(new HashMap<>());
    private volatile @Nullable BrokerSpi broker;
    private volatile @Nullable Set<String> all;

    private record Listing(List<String> names, Instant time) {
        boolean isValidAt(Instant now) {
            return now.isBefore(time.plus(LIFETIME.multipliedBy(1L + names.size() / PAGE_SIZE)));
        }
    }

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
        // Only the thread that renews the time waits for the VPN's owner.
        if (last != null && (last.isValidAt(now) || !byVpn.replace(vpn, last, new Listing(last.names(), now)))) {
            return;
        }
        try {
            current.requireStarted(vpn);
            List<String> names = readAll(current.administration(vpn).objects());
            synchronized (byVpn) {
                Listing replaced = byVpn.put(vpn, new Listing(names, now));
                if (replaced == null || !replaced.names().equals(names)) {
                    merge();
                }
            }
        } catch (BrokerException down) {
            // It admits no clients now, and must not keep those of other VPNs out.
        }
    }

    private static List<String> readAll(VpnObjects objects) {
        List<String> names = new ArrayList<>();
        List<ObjectView> page;
        do {
            String after = names.isEmpty() ? "" : names.get(names.size() - 1);
            page = objects.page(ObjectKind.CLIENT_USERNAME, "", after, PAGE_SIZE);
            page.forEach(user -> names.add(user.name().name()));
        } while (page.size() == PAGE_SIZE);
        return names;
    }
}
