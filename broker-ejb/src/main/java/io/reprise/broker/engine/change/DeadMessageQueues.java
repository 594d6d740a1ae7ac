package io.reprise.broker.engine.change;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rules for assigning dead message queues to endpoints. Stateless. */
public final class DeadMessageQueues {
    /** The name of the default dead message queue, which every VPN has. */
    public static final String DEFAULT = EndpointName.DEAD_MESSAGE_QUEUE.text();

    private DeadMessageQueues() {}

    /** Returns the initial settings of the default dead message queue. */
    public static EndpointSettings defaultSettings() {
        return EndpointSettings.defaults(EndpointKind.QUEUE)
                .with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                .with(EndpointAttributes.DEAD_MSG_QUEUE, "");
    }

    /** Returns whether these are the settings with which this release or an earlier one creates the default dead message queue. */
    static boolean areInitial(EndpointSettings settings) {
        EndpointSettings former = defaultSettings()
                .with(EndpointSettings.formerDefaults(EndpointKind.QUEUE))
                .with(EndpointAttributes.INGRESS_ENABLED, true)
                .with(EndpointAttributes.EGRESS_ENABLED, true);
        return settings.equals(defaultSettings()) || settings.equals(former);
    }

    static void requireDeletable(EndpointConfig endpoint) {
        if (endpoint.isDefaultDeadMessageQueue()) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED, endpoint.label() + " is the VPN's dead message queue and can't be deleted");
        }
    }

    /**
     * Checks that an endpoint's dead message queue and expiry queue exist, and that dead message queues do not form a cycle.
     *
     * @param queues looks up a queue by name, as it will be after the change
     * @param before the previous settings; null for a new endpoint. An unchanged target is not checked, because that
     *     queue may have been deleted since
     * @throws BrokerException {@code INVALID_PARAMETER} with the reason
     */
    static void check(
            Function<String, @Nullable EndpointConfig> queues,
            EndpointKind kind,
            String name,
            @Nullable EndpointSettings before,
            EndpointSettings settings) {
        checkChain(queues, kind, name, before, settings);
        Optional<EndpointName> expiry = settings.expiryMsgQueue();
        if (expiry.isEmpty()
                || expiry.equals(settings.deadMsgQueue())
                || before != null && expiry.equals(before.expiryMsgQueue())) {
            return;
        }
        EndpointConfig target = queues.apply(expiry.get().text());
        if (target == null || kind == EndpointKind.QUEUE && target.name().equals(name)) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "expiryMsgQueue of " + EndpointConfig.label(kind, name),
                    "'" + expiry.get() + (target == null ? "', which does not exist" : "', the queue itself"),
                    "another queue, or empty");
        }
    }

    private static void checkChain(
            Function<String, @Nullable EndpointConfig> queues,
            EndpointKind kind,
            String name,
            @Nullable EndpointSettings before,
            EndpointSettings settings) {
        Optional<EndpointName> target = settings.deadMsgQueue();
        if (target.isEmpty() || before != null && target.equals(before.deadMsgQueue())) {
            return;
        }
        String label = "deadMsgQueue of " + EndpointConfig.label(kind, name);
        Set<String> visited = new LinkedHashSet<>();
        if (kind == EndpointKind.QUEUE) {
            visited.add(name);
        }
        EndpointConfig next = queues.apply(target.get().text());
        String targetName = target.get().text();
        if (next == null && !visited.contains(targetName)) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    label,
                    "'" + targetName + "', which does not exist",
                    "a queue, or empty");
        }
        while (true) {
            String currentName = next == null ? targetName : next.name();
            if (!visited.add(currentName)) {
                throw BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER,
                        label,
                        String.join(" -> ", visited) + " -> " + currentName,
                        "dead message queues that do not form a cycle");
            }
            Optional<EndpointName> nextTarget =
                    next == null ? Optional.empty() : next.settings().deadMsgQueue();
            next = nextTarget.isEmpty() ? null : queues.apply(nextTarget.get().text());
            if (next == null) {
                return;
            }
        }
    }
}
