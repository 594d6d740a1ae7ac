package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.endpoint.Diverts;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.ReplayRoutes;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Selects the logged messages for an endpoint's replay: by topic, by diverts, and by the selectors of the endpoint and the replay. */
public final class ReplaySelection {
    private static final System.Logger LOG = SafeLogger.of(ReplaySelection.class);

    private static final long ENDPOINT_ID = 1;

    private final VpnCore core;
    private final EndpointConfig endpoint;
    private final List<Selector> selectors = new ArrayList<>(2);
    private final Diverts diverts;
    private final @Nullable LongPredicate consumed;
    private final boolean hasDatedDiverts;
    private final long addressSinceMillis;
    private final ReplayScope scope;
    /** A routing table with a single endpoint, so that matching time does not depend on the number of filters. */
    private final RoutingTable filters = new RoutingTable();

    /**
     * Waits for the committer.
     *
     * @param consumed the ids that take the place of topics and diverts in a replay of consumed messages; otherwise null
     */
    public ReplaySelection(
            VpnCore core,
            EndpointConfig endpoint,
            List<TopicFilter> filters,
            ReplayScope scope,
            @Nullable LongPredicate consumed) {
        this.consumed = consumed;
        ReplayRoutes routes = core.callOnCommitter(state -> new StartingRoutes(core).of(scope, endpoint, filters));
        addSelector(scope.selector());
        // A recovery redoes what was consumed, whatever the endpoint would accept today.
        if (!scope.isRecovery()) {
            addSelector(routes.selector());
        }
        this.diverts = new Diverts(routes);
        this.hasDatedDiverts = routes.diverts().stream().anyMatch(divert -> divert.sinceMillis() != 0);
        this.scope = scope;
        this.addressSinceMillis = routes.addressSinceMillis();
        this.core = core;
        this.endpoint = endpoint;
        this.filters.addTopicEndpoint(ENDPOINT_ID, filters);
    }

    /** An invalid selector that an earlier version stored for the endpoint keeps all messages, as it does for new ones. */
    private void addSelector(String text) {
        try {
            if (!text.isBlank()) {
                selectors.add(Selector.compile(text));
            }
        } catch (BrokerException invalid) {
            LOG.log(System.Logger.Level.WARNING, "A replay ignores its endpoint's invalid selector", invalid);
        }
    }

    /** Returns whether {@link #selects} depends on what the endpoint's backlog holds. */
    boolean needsBacklog() {
        return scope.keepsBacklog() || hasDatedDiverts;
    }

    /**
     * Returns whether the replay includes a message. Blocks on the database only if a selector or a divert applies.
     *
     * @param inBacklog the result of {@link #inBacklog} for the message's page
     * @param isRetried whether the backlog has the message under a new id
     */
    public boolean selects(MessageSlot slot, Set<Long> inBacklog, boolean isRetried) {
        boolean isWaiting = isRetried || inBacklog.contains(slot.msgId());
        if (scope.keepsBacklog() && isWaiting) {
            return false;
        }
        TopicName topic = TopicName.of(slot.topic());
        if (diverts.startAt(topic)) {
            return test(
                    slot,
                    matches(topic, slot),
                    message -> isRoutedHere(slot, topic, message, isWaiting) && matchesSelector(message));
        }
        return (consumed == null ? matches(topic, slot) : consumed.test(slot.msgId()))
                && (selectors.isEmpty() || test(slot, true, this::matchesSelector));
    }

    /** A waiting message may have come through an earlier version of a divert. It is no secret, and must not be discarded. */
    private boolean isRoutedHere(MessageSlot slot, TopicName topic, ArrivedMessage message, boolean isWaiting) {
        LongPredicate arrives = timeMillis -> diverts.destinationsAt(timeMillis, topic, message).stream()
                .anyMatch(destination -> matches(destination, slot));
        return arrives.test(slot.spooledTimeMillis()) || (isWaiting && arrives.test(Long.MAX_VALUE));
    }

    /** Returns the ids of those messages that are in the endpoint's own backlog, as opposed to a replay's copies. */
    public Set<Long> inBacklog(List<MessageSlot> slots) {
        return core.callOnCommitter(state -> {
            EndpointState found = state.endpoint(endpoint.id());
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
        if (endpoint.settings().partitionCount() == 0 || !slot.keys().isEmpty()) {
            return slot;
        }
        return read(slot)
                .map(arrived -> slot.withKeys(
                        MessageKeys.of(arrived.message(), queue -> 0).moved()))
                .orElse(slot);
    }

    /** What was sent to an earlier queue of this name may have belonged to someone else. */
    private boolean matches(TopicName topic, MessageSlot slot) {
        return !(topic.isQueueTopic() && slot.spooledTimeMillis() < addressSinceMillis)
                && !filters.match(topic).isEmpty();
    }

    private boolean matchesSelector(ArrivedMessage message) {
        return selectors.stream().allMatch(selector -> selector.matches(message, 1));
    }

    /** An unreadable message is judged by its topic alone, so that delivery reports the damage. */
    private boolean test(MessageSlot slot, boolean topicMatches, Predicate<ArrivedMessage> condition) {
        return read(slot).map(condition::test).orElse(topicMatches);
    }

    private Optional<ArrivedMessage> read(MessageSlot slot) {
        try {
            return Optional.ofNullable(core.reader().read(slot.msgId())).map(StoredContent::forSelector);
        } catch (StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "replayed message " + slot.msgId() + " is damaged", e);
            return Optional.empty();
        }
    }
}
