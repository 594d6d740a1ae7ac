package io.reprise.broker.model.management;

import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The delivery limit and the redelivery delay that a VPN gives its new endpoints. Zero leaves an attribute at its built-in value.
 *
 * @param maxRedelivery the total number of deliveries
 */
public record RetryDefaults(long maxRedelivery, Duration firstDelay, Duration maxDelay) {
    public static final RetryDefaults NONE = new RetryDefaults(0, Duration.ZERO, Duration.ZERO);

    /** Retries for just over two hours, and delivers again within four minutes of a repair. */
    public static final RetryDefaults PRODUCTION = new RetryDefaults(40, Duration.ofSeconds(1), Duration.ofMinutes(4));

    public static RetryDefaults of(VpnSettings vpn) {
        return new RetryDefaults(
                vpn.values().get(VpnAttributes.DEFAULT_MAX_REDELIVERY),
                Duration.ofMillis(vpn.values().get(VpnAttributes.DEFAULT_REDELIVERY_DELAY_INITIAL_INTERVAL)),
                Duration.ofMillis(vpn.values().get(VpnAttributes.DEFAULT_REDELIVERY_DELAY_MAX_INTERVAL)));
    }

    /** Returns the attributes to set on a VPN, as the management API names them. */
    public Map<String, Object> vpnAttributes() {
        return Map.of(
                VpnAttributes.DEFAULT_MAX_REDELIVERY.name(), maxRedelivery,
                VpnAttributes.DEFAULT_REDELIVERY_DELAY_INITIAL_INTERVAL.name(), firstDelay.toMillis(),
                VpnAttributes.DEFAULT_REDELIVERY_DELAY_MAX_INTERVAL.name(), maxDelay.toMillis());
    }

    /** Returns the attributes that an endpoint of this name gets, in a map that the caller may change. */
    public Map<String, Object> endpointAttributes(String name) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        if (isExempt(name)) {
            return attributes;
        }
        if (maxRedelivery > 0) {
            attributes.put(EndpointAttributes.MAX_REDELIVERY.toString(), maxRedelivery);
        }
        if (!firstDelay.isZero()) {
            attributes.put(EndpointAttributes.REDELIVERY_DELAY_ENABLED.toString(), true);
            // An existing endpoint may lack this, and must not lose its order by a delay that its application did not
            // ask for.
            attributes.put(EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED.toString(), true);
            attributes.put(EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL.toString(), firstDelay.toMillis());
        }
        if (!maxDelay.isZero()) {
            attributes.put(EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL.toString(), maxDelay.toMillis());
        }
        return attributes;
    }

    /** A limit would withhold dead letters, and an MQTT session must resend as soon as its client reconnects [MQTT-4.4.0-1]. */
    private static boolean isExempt(String name) {
        return name.equals(EndpointName.DEAD_MESSAGE_QUEUE.text())
                || name.equals(EndpointName.UNDELIVERED)
                || EndpointName.isMqtt(name);
    }

    /** Returns the settings of an endpoint for which an administrator names no attribute. */
    public EndpointSettings initialSettings(EndpointKind kind, String name) {
        return applyTo(name, EndpointSettings.defaults(kind));
    }

    /**
     * Returns the settings with these defaults for the attributes that no {@code with} has set. A limit of 0 that the caller gave stays, and
     * so do all settings that were read from an endpoint.
     */
    public EndpointSettings applyTo(String name, EndpointSettings settings) {
        Set<String> unset = settings.values().unset();
        Map<String, Object> attributes = endpointAttributes(name);
        attributes.keySet().retainAll(unset);
        return settings.with(attributes).withUnset(unset);
    }
}
