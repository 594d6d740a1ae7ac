package io.reprise.broker.web.push;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.push.QueueBindingAttributes;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.web.request.HeaderText;
import io.reprise.broker.web.request.Problems;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Stores the headers of a publish request that a queue binding of the VPN forwards, as message properties. No other header is
 * stored. One instance per broker caches the names of each VPN, so that a publish in a cluster need not ask the owner. Thread-safe.
 */
public final class ForwardedHeaders {
    static final String PROPERTY_PREFIX = "repriseHttp_";

    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    /** Has at most one entry for each existing VPN. */
    private final Map<String, Names> byVpn = Collections.synchronizedMap(new HashMap<>());

    private record Names(Set<String> properties, Instant readAt) {}

    private ForwardedHeaders() {}

    /** Returns the name of the property that holds a header, which is an identifier that selectors can use. */
    static String property(String header) {
        return PROPERTY_PREFIX + header.toLowerCase(Locale.ROOT).replace('-', '_');
    }

    /** Throws a {@link BrokerException} if a value is not UTF-8, or if the VPN is unavailable and its bindings were never read. */
    public static Message addTo(
            Message message, MultivaluedMap<String, String> headers, BrokerSpi broker, String vpn, Instant now) {
        List<String> candidates = headers.keySet().stream()
                .filter(QueueBindingAttributes.FORWARDABLE_HEADER.asMatchPredicate())
                .toList();
        if (candidates.isEmpty()) {
            return message;
        }
        Set<String> wanted =
                broker.shared(ForwardedHeaders.class, ForwardedHeaders::new).properties(broker, vpn, now);
        Problems problems = new Problems();
        Map<String, Object> properties = new LinkedHashMap<>(message.properties());
        for (String name : candidates) {
            if (wanted.contains(property(name))) {
                HeaderText.decode(name, String.join(", ", headers.getOrDefault(name, List.of())), problems)
                        .ifPresent(value -> properties.putIfAbsent(property(name), value));
            }
        }
        problems.throwIfAny();
        return properties.size() == message.properties().size() ? message : message.withProperties(properties);
    }

    private Set<String> properties(BrokerSpi broker, String vpn, Instant now) {
        Names known = byVpn.get(vpn);
        if (known != null && Duration.between(known.readAt(), now).abs().compareTo(MAX_AGE) < 0) {
            return known.properties();
        }
        try {
            Set<String> current = DeliveryPointConfig.of(
                            vpn, broker.administration(vpn).objects())
                    .stream()
                    .flatMap(point -> point.bindings().stream())
                    .flatMap(binding -> QueueBindingAttributes.forwardedHeaders(binding.values()).stream())
                    .map(ForwardedHeaders::property)
                    .collect(Collectors.toUnmodifiableSet());
            if (byVpn.put(vpn, new Names(current, now)) == null) {
                byVpn.keySet().retainAll(broker.vpnNames());
            }
            return current;
        } catch (BrokerException unavailable) {
            if (known == null) {
                throw unavailable;
            }
            return known.properties();
        }
    }
}
