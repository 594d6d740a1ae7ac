package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.deliver.DeliveryPolicy;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.work.ExponentialBackoff;
import java.util.List;

/**
 * The delivery limit and the back-off for one consumer of an endpoint. Each value that the consumer gave when it bound overrides the
 * endpoint's setting. Immutable: a flow gets a new policy when its endpoint's configuration changes.
 */
public final class ConsumerPolicy implements DeliveryPolicy {
    private static final int NO_LIMIT = 0;

    private final String endpoint;
    private final CommitListener listener;
    private final int limit;
    private final ExponentialBackoff backoff;

    ConsumerPolicy(EndpointConfig config, RedeliveryOverride override, CommitListener listener) {
        EndpointSettings settings = config.settings();
        this.endpoint = config.label();
        this.listener = listener;
        this.limit = Math.max(NO_LIMIT, override.maxRedelivery().orElse(settings.maxRedelivery()));
        long initialMillis = override.initialIntervalMillis()
                .orElse(settings.redeliveryDelayInitialInterval().toMillis());
        long maxMillis = override.delayEnabled().orElse(settings.redeliveryDelayEnabled())
                ? override.maxIntervalMillis()
                        .orElse(settings.redeliveryDelayMaxInterval().toMillis())
                : 0;
        double multiplier = override.multiplierPercent().orElse(settings.redeliveryDelayMultiplierPercent()) / 100.0;
        this.backoff = new ExponentialBackoff(initialMillis, multiplier, maxMillis);
    }

    /** Whether a message can fail for ever on this endpoint: some consumer has no limit, or none is bound and the endpoint has none. */
    public static boolean isUnlimited(EndpointDispatch endpoint) {
        List<DeliveryPolicy> policies = endpoint.policies();
        return policies.isEmpty()
                ? endpoint.config().settings().maxRedelivery() == NO_LIMIT
                : policies.stream().anyMatch(policy -> policy.allowedDeliveries() == Integer.MAX_VALUE);
    }

    @Override
    public int allowedDeliveries() {
        return limit == NO_LIMIT ? Integer.MAX_VALUE : limit;
    }

    @Override
    public boolean isExhausted(int deliveries) {
        return limit != NO_LIMIT && deliveries >= limit;
    }

    /** Reports a delivery count above the limit to administrators, because it means that the limit was lowered. */
    @Override
    public void exhaustedWhenClaimed(long msgId, int deliveries) {
        if (deliveries > limit) {
            listener.deliveryLimitLowered(endpoint, msgId, deliveries, limit);
        }
    }

    /** There is no wait after the last attempt. */
    @Override
    public long backoffMillis(int deliveries) {
        return isExhausted(deliveries) ? 0 : backoff.millisAfter(deliveries);
    }

    /** A message that may have caused a crash gets its last attempt alone, so that a crash by another message cannot use that up. */
    @Override
    public boolean requiresSoloAttempt(EngineDelivery delivery) {
        return delivery.isSuspect() && isExhausted(delivery.deliveryCount());
    }

    /** Without a limit no message is dead-lettered, so there is no need to find out which one ended a connection. */
    @Override
    public boolean requiresProbe(EngineDelivery delivery) {
        return limit != NO_LIMIT && delivery.doubted();
    }
}
