package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.access.TemporaryTopicNames;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** A VPN's temporary topics, kept in memory. A topic exists while its creator holds it or has a subscription to it. Thread-safe. */
final class TemporaryTopics {
    private static final int MAX_TOPICS = 100_000;

    /** How many creators and subscriptions keep each topic alive. */
    private final Map<String, Integer> holds = new ConcurrentHashMap<>();

    TemporaryEndpoint create(String username) {
        if (holds.size() >= MAX_TOPICS) {
            throw BrokerException.refused(
                    ErrorCode.SUBSCRIPTION_LIMIT,
                    "temporary topics of the VPN",
                    holds.size(),
                    "fewer than " + MAX_TOPICS);
        }
        String name = TemporaryTopicNames.create(username);
        return new Hold(name, hold(name));
    }

    /** Keeps the user's own temporary topic alive if it is among the filters. Running the result ends that hold. */
    Runnable holdOwn(List<TopicFilter> filters, String username) {
        return filters.stream()
                .map(TopicFilter::text)
                .filter(text -> TemporaryTopicNames.belongsTo(text, username))
                .findFirst()
                .map(this::hold)
                .orElse(() -> {});
    }

    private Runnable hold(String name) {
        AtomicBoolean held = new AtomicBoolean(true);
        holds.merge(name, 1, Integer::sum);
        return () -> {
            if (held.getAndSet(false)) {
                holds.computeIfPresent(name, (topic, count) -> count == 1 ? null : count - 1);
            }
        };
    }

    /** Throws {@code NOT_FOUND} for a temporary topic that does not exist. */
    static void requireExists(CallScope scope, TopicName topic) {
        if (isDeleted(scope, topic)) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "Temporary topic '" + topic + "' does not exist");
        }
    }

    /** Refuses the messages for deleted topics, or drops them from a transaction. {@link PublishPlanner} does the same for queues. */
    static WorkUnit withoutDeleted(CallScope scope, WorkUnit unit) {
        if (!unit.isTransacted()) {
            unit.publishes().forEach(message -> requireExists(scope, message.topic()));
            return unit;
        }
        Predicate<Message> deleted = message -> isDeleted(scope, message.topic());
        return unit.publishes().stream().anyMatch(deleted)
                ? unit.withPublishes(
                        unit.publishes().stream().filter(deleted.negate()).toList())
                : unit;
    }

    private static boolean isDeleted(CallScope scope, TopicName topic) {
        return TopicName.isTemporary(topic.text())
                && !scope.epoch().state(TemporaryEndpoints.class).topics.holds.containsKey(topic.text());
    }

    private record Hold(String name, Runnable release) implements TemporaryEndpoint {
        @Override
        public EndpointKind kind() {
            return EndpointKind.TOPIC_ENDPOINT;
        }

        @Override
        public void close() {
            release.run();
        }
    }
}
