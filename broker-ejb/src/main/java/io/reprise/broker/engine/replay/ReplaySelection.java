package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.StoredContent;
import io.reprise.broker.engine.endpoint.Diverts;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Selects the logged messages for an endpoint's replay: by topic, by the current diverts, and by the endpoint's selector. */
final class ReplaySelection {
    private static final System.Logger LOG = SafeLogger.of(ReplaySelection.class);

    private static final long ENDPOINT_ID = 1;

    private final VpnCore core;
    private final @Nullable EndpointConfig endpoint;
    /** A routing table with a single endpoint, so that matching time does not depend on the number of filters. */
    private final RoutingTable filters = new RoutingTable();

    /**
     * @param endpoint null if it has been deleted
     */
    ReplaySelection(VpnCore core, @Nullable EndpointConfig endpoint, List<TopicFilter> filters) {
        this.core = core;
        this.endpoint = endpoint;
        this.filters.addTopicEndpoint(ENDPOINT_ID, filters);
    }

    /** Returns whether the replay includes a message. Blocks on the database only if a selector or a divert applies. */
    boolean selects(MessageSlot slot) {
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
        return matches(topic)
                && (endpoint == null
                        || endpoint.settings().selector().isBlank()
                        || test(slot, true, this::matchesSelector));
    }

    private boolean matches(TopicName topic) {
        return !filters.match(topic).isEmpty();
    }

    private boolean matchesSelector(Message message) {
        return endpoint == null || core.directory().matchesSelector(endpoint, message);
    }

    /** An unreadable message is judged by its topic alone, so that delivery reports the damage. */
    private boolean test(MessageSlot slot, boolean topicMatches, Predicate<Message> condition) {
        try {
            StoredContent stored = core.reader().read(slot.msgId());
            return stored == null ? topicMatches : condition.test(MessageCodec.decode(stored.content()));
        } catch (StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "replayed message " + slot.msgId() + " is damaged", e);
            return topicMatches;
        }
    }
}
