package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.StoredContent;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects the logged messages for an endpoint's replay: by topic, and by the endpoint's selector if it has one. */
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

    /** Returns whether the replay includes a message. Blocks on the database only if there is a selector. */
    boolean selects(MessageSlot slot) {
        return !filters.match(TopicName.of(slot.topic())).isEmpty() && matchesSelector(slot);
    }

    /** An unreadable message counts as a match, so that delivery reports the damage. */
    private boolean matchesSelector(MessageSlot slot) {
        EndpointConfig config = endpoint;
        if (config == null || config.settings().selector().isBlank()) {
            return true;
        }
        try {
            StoredContent stored = core.reader().read(slot.msgId());
            return stored == null || core.directory().matchesSelector(config, MessageCodec.decode(stored.content()));
        } catch (StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "replayed message " + slot.msgId() + " is damaged", e);
            return true;
        }
    }
}
