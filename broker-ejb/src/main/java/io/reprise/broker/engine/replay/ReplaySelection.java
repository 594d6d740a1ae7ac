package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.StoredContent;
import io.reprise.broker.engine.endpoint.Diverts;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Selects the logged messages for an endpoint's replay: by topic, by the current diverts, and by the selectors of the endpoint and the replay. */
final class ReplaySelection {
    private static final System.Logger LOG = SafeLogger.of(ReplaySelection.class);

    private static final long ENDPOINT_ID = 1;

    private final VpnCore core;
    private final @Nullable EndpointConfig endpoint;
    private final @Nullable Selector selector;
    private final boolean keepsBacklog;
    /** A routing table with a single endpoint, so that matching time does not depend on the number of filters. */
    private final RoutingTable filters = new RoutingTable();

    /**
     * @param endpoint null if it has been deleted
     */
    ReplaySelection(VpnCore core, @Nullable EndpointConfig endpoint, List<TopicFilter> filters, ReplayScope scope) {
        this.selector = scope.selector().isEmpty() ? null : Selector.compile(scope.selector());
        this.keepsBacklog = scope.keepsBacklog();
        this.core = core;
        this.endpoint = endpoint;
        this.filters.addTopicEndpoint(ENDPOINT_ID, filters);
    }

    /**
     * Returns whether the replay includes a message. Blocks on the database only if a selector or a divert applies.
     *
     * @param inBacklog the result of {@link #inBacklog} for the message's page
     * @param isRetried whether the backlog has the message under a new id
     */
    boolean selects(MessageSlot slot, Set<Long> inBacklog, boolean isRetried) {
        if (keepsBacklog && (isRetried || inBacklog.contains(slot.msgId()))) {
            return false;
        }
        TopicName topic = TopicName.of(slot.topic());
        Diverts diverts = core.directory().diverts();
        if (diverts.startAt(topic)) {
            return test(
                    slot,
                    matches(topic),
                    message -> diverts.destinations(topic, message, core.routing()).stream()
                                    .anyMatch(this::matches)
                            && matchesSelector(message));
        }
        return matches(topic) && (!hasSelector() || test(slot, true, this::matchesSelector));
    }

    private boolean hasSelector() {
        return selector != null
                || (endpoint != null && !endpoint.settings().selector().isBlank());
    }

    /** Returns the ids of those messages that are in the endpoint's own backlog, as opposed to a replay's copies. */
    Set<Long> inBacklog(List<MessageSlot> slots) {
        return core.callOnCommitter(state -> {
            EndpointState found = endpoint == null ? null : state.endpoint(endpoint.id());
            return slots.stream()
                    .map(MessageSlot::msgId)
                    .filter(msgId -> found != null && found.holdsPublished(msgId))
                    .collect(Collectors.toSet());
        });
    }

    /**
     * Returns the slot with its partition key. Earlier releases stored no keys, and their slots look like those of messages without
     * any, so the message is read in both cases.
     */
    MessageSlot withPartitionKey(MessageSlot slot) {
        if (endpoint == null
                || endpoint.settings().partitionCount() == 0
                || !slot.keys().isEmpty()) {
            return slot;
        }
        return read(slot)
                .map(message ->
                        slot.withKeys(MessageKeys.of(message, queue -> 0).moved()))
                .orElse(slot);
    }

    private boolean matches(TopicName topic) {
        return !filters.match(topic).isEmpty();
    }

    private boolean matchesSelector(Message message) {
        return (selector == null || selector.matches(message, 1))
                && (endpoint == null || core.directory().matchesSelector(endpoint, message));
    }

    /** An unreadable message is judged by its topic alone, so that delivery reports the damage. */
    private boolean test(MessageSlot slot, boolean topicMatches, Predicate<Message> condition) {
        return read(slot).map(condition::test).orElse(topicMatches);
    }

    private Optional<Message> read(MessageSlot slot) {
        try {
            return Optional.ofNullable(core.reader().read(slot.msgId()))
                    .map((StoredContent stored) -> MessageCodec.decode(stored.content()));
        } catch (StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "replayed message " + slot.msgId() + " is damaged", e);
            return Optional.empty();
        }
    }
}
