package io.reprise.broker.engine.change;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.SettingSources;
import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates an endpoint's staging queue, and keeps its limits equal to the endpoint's, so that senders meet the same ones
 * (docs/design/DRAIN.md). Used only by the committer thread.
 */
public record StagingSteps(ConfigurationDraft draft) {
    private static final EndpointSettings CLOSED_TO_CONSUMERS = EndpointSettings.defaults(EndpointKind.QUEUE)
            .with(EndpointAttributes.EGRESS_ENABLED, false)
            .with(EndpointAttributes.RESPECT_TTL_ENABLED, false)
            .with(EndpointAttributes.GROUP_ORDER_ENABLED, false)
            .with(EndpointAttributes.PERMISSION, Permission.NO_ACCESS);

    private static final List<EndpointAttribute<?>> MESSAGE_LIMITS = List.of(
            EndpointAttributes.INGRESS_ENABLED,
            EndpointAttributes.MAX_MSG_SIZE,
            EndpointAttributes.REJECT_MSG_TO_SENDER);

    private static final List<EndpointAttribute<?>> BACKLOG_LIMITS = List.of(
            EndpointAttributes.MAX_SPOOL_USAGE,
            EndpointAttributes.MAX_SPOOL_BYTES,
            EndpointAttributes.REJECT_LOW_PRIORITY_MSG_ENABLED,
            EndpointAttributes.REJECT_LOW_PRIORITY_MSG_LIMIT);

    /** The endpoint need not exist yet. Throws {@code ALREADY_EXISTS} if it has a staging queue. */
    public void create(EndpointKey key) {
        EndpointConfig endpoint = draft.endpoint(key.kind(), key.name());
        EndpointSettings settings = withLimitsOf(
                endpoint == null ? EndpointSettings.standard(key.kind()) : endpoint.settings(), CLOSED_TO_CONSUMERS);
        EndpointSteps.requireValid(EndpointKind.QUEUE, key.stagingQueue(), settings);
        new EndpointSteps(draft)
                .create(EndpointKind.QUEUE, key.stagingQueue(), settings, List.of(), SettingSources.NONE);
    }

    /** Passes on the limits of an endpoint that has been created or changed. */
    void follow(EndpointConfig endpoint) {
        EndpointConfig staging = stagingQueue(endpoint);
        if (staging != null) {
            draft.put(staging.withSettings(withLimitsOf(endpoint.settings(), staging.settings())));
        }
    }

    /** Returns null if the endpoint has none. */
    @Nullable
    EndpointConfig stagingQueue(EndpointConfig endpoint) {
        return draft.endpoint(EndpointKind.QUEUE, new EndpointKey(endpoint.kind(), endpoint.name()).stagingQueue());
    }

    /** A last-value queue has no limits on its backlog. Its staged messages get the default ones, and replace each other when released. */
    private static EndpointSettings withLimitsOf(EndpointSettings endpoint, EndpointSettings staging) {
        EndpointSettings settings = staging;
        for (EndpointAttribute<?> limit : MESSAGE_LIMITS) {
            settings = copy(limit, endpoint, settings);
        }
        for (EndpointAttribute<?> limit : BACKLOG_LIMITS) {
            settings = copy(limit, endpoint.isLastValueQueue() ? CLOSED_TO_CONSUMERS : endpoint, settings);
        }
        return settings;
    }

    private static <T> EndpointSettings copy(
            EndpointAttribute<T> attribute, EndpointSettings from, EndpointSettings to) {
        return to.with(attribute, from.get(attribute));
    }
}
