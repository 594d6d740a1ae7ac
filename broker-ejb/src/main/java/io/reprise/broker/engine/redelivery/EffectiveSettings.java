package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.ConsumerOverride;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.spi.management.EffectiveSetting;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The redelivery settings that apply to an endpoint's active consumers, which may override those of the endpoint. */
public final class EffectiveSettings {
    private static final int MAX_NAMED_CONSUMERS = 3;
    private static final Map<String, Function<RedeliveryOverride, Optional<?>>> OVERRIDES = Map.of(
            "maxRedelivery", RedeliveryOverride::maxRedelivery,
            "redeliveryDelayEnabled", RedeliveryOverride::delayEnabled,
            "redeliveryDelayInitialInterval", RedeliveryOverride::initialIntervalMillis,
            "redeliveryDelayMaxInterval", RedeliveryOverride::maxIntervalMillis,
            "redeliveryDelayMultiplier", RedeliveryOverride::multiplierPercent);

    private EffectiveSettings() {}

    /** @param deliveries 0 means no limit */
    record Limit(int deliveries, String source) {}

    /** Returns the most generous limit, because a message can be delivered that often. */
    static Limit deliveryLimit(EndpointDispatch endpoint) {
        Limit own = new Limit(endpoint.config().settings().maxRedelivery(), "endpoint");
        return endpoint.activeOverrides().stream()
                .map(consumer -> consumer.override()
                        .maxRedelivery()
                        .map(limit -> new Limit(Math.max(0, limit), label(consumer)))
                        .orElse(own))
                .max(Comparator.comparingInt(limit -> limit.deliveries() == 0 ? Integer.MAX_VALUE : limit.deliveries()))
                .orElse(own);
    }

    /** Returns the settings that a consumer or another setting overrides, by attribute name. */
    public static Map<String, EffectiveSetting> overridden(EndpointDispatch endpoint) {
        List<ConsumerOverride> consumers = endpoint.activeOverrides();
        Map<String, Object> own = endpoint.config().settings().toMap();
        Map<String, EffectiveSetting> settings = new HashMap<>();
        OVERRIDES.forEach((attribute, override) -> {
            String source = consumers.stream()
                    .filter(consumer -> override.apply(consumer.override()).isPresent())
                    .map(EffectiveSettings::label)
                    .distinct()
                    .collect(ErrorText.joiningFirst(MAX_NAMED_CONSUMERS, ", "));
            String values = consumers.stream()
                    .map(consumer -> override.apply(consumer.override())
                            .map(Object::toString)
                            .orElse(String.valueOf(own.get(attribute))))
                    .distinct()
                    .collect(Collectors.joining(", "));
            if (!source.isEmpty()) {
                settings.put(attribute, new EffectiveSetting(values, source));
            }
        });
        if (endpoint.config().settings().get(EndpointAttributes.MAX_SPOOL_BYTES) > 0) {
            String megabytes = BigDecimal.valueOf(endpoint.config().settings().maxSpoolBytes(), 6)
                    .stripTrailingZeros()
                    .toPlainString();
            settings.put(
                    endpoint.config().kind() == EndpointKind.QUEUE ? "maxMsgSpoolUsage" : "maxSpoolUsage",
                    new EffectiveSetting(megabytes, "maxMsgSpoolBytes"));
        }
        return settings;
    }

    private static String label(ConsumerOverride consumer) {
        return "consumer '" + consumer.clientName() + "'";
    }
}
