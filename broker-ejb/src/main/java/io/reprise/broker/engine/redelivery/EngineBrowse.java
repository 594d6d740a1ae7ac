package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.IdSearch;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.redelivery.BrowseCursor.BrowseItem;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.BrowsedMessage;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A queue browser. It fetches pages of ids from the state, and reads each message on demand. It claims no messages, so
 * it never delays consumers. Not thread-safe.
 */
final class EngineBrowse implements Browse {
    private static final System.Logger LOG = SafeLogger.of(EngineBrowse.class);

    private final VpnCore core;
    private final long originBits;
    private final long endpointId;
    private final @Nullable Selector selector;
    private final @Nullable IdSearch search;
    private final Predicate<String> readableTopics;
    private final BrowseCursor cursor;
    private final ArrayDeque<BrowseItem> page = new ArrayDeque<>();

    EngineBrowse(
            VpnCore core,
            long originBits,
            long endpointId,
            @Nullable Selector selector,
            Predicate<String> readableTopics) {
        this.core = core;
        this.originBits = originBits;
        this.endpointId = endpointId;
        this.selector = selector;
        this.readableTopics = readableTopics;
        Set<String> ids = selector == null ? Set.of() : selector.requiredIds();
        EndpointDispatch dispatch = core.dispatch().endpoint(endpointId);
        this.search = ids.isEmpty() || dispatch == null ? null : dispatch.search(ids);
        this.cursor = new BrowseCursor(endpointId, search);
    }

    @Override
    public @Nullable StoredMessage next() {
        BrowseItem item = nextItem();
        while (item != null) {
            BrowsedMessage message = visit(item);
            page.remove();
            cursor.advancePast(item);
            if (message != null
                    && readableTopics.test(message.message().topic().text())
                    && isVisible(item, message)
                    && matchesSelector(message)) {
                return message;
            }
            item = nextItem();
        }
        return null;
    }

    private @Nullable BrowsedMessage visit(BrowseItem item) {
        if (search == null) {
            return tryRead(item);
        }
        BrowsedMessage browsed = search.excludes(item.msgId()) ? null : tryRead(item);
        search.visited(item.lane(), item.msgId(), browsed == null ? null : browsed.message());
        return browsed;
    }

    /** Hides a message before its first delivery time [JMS 3.1 {@code QueueBrowser}] and after its expiry. */
    private boolean isVisible(BrowseItem item, BrowsedMessage message) {
        long nowMillis = core.clock().millis();
        return item.scheduledMillis() <= nowMillis && !Expiry.hasPassed(message.expirationMillis(), nowMillis);
    }

    private boolean matchesSelector(BrowsedMessage message) {
        return selector == null
                || selector.matches(
                        new ArrivedMessage(message.message(), message.spooledTimeMillis()),
                        message.deliveryCount(),
                        message.deadLetter().orElse(null));
    }

    private @Nullable BrowseItem nextItem() {
        if (page.isEmpty()) {
            page.addAll(core.callOnCommitter(cursor::page));
        }
        return page.peek();
    }

    /** Reads a message, or returns null if it has been removed or is corrupt. */
    private @Nullable BrowsedMessage tryRead(BrowseItem item) {
        try {
            return read(item);
        } catch (StoreUnavailableException e) {
            throw e.readFailure("message " + item.msgId());
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "message " + item.msgId() + " can't be browsed", e);
            return null;
        }
    }

    private @Nullable BrowsedMessage read(BrowseItem item) {
        MessageSlot slot = core.reader().slot(item.msgId());
        StoredContent stored = slot == null ? null : core.reader().read(slot.rootMsgId());
        if (slot == null || stored == null) {
            return null;
        }
        EndpointConfig endpoint = core.directory().byId(endpointId);
        long storedMillis = item.isCopy() ? item.expirationMillis() : slot.expirationMillis(endpointId);
        return new BrowsedMessage(
                core.reader().decode(stored),
                item.msgId(),
                new ReplicationGroupMsgId(originBits, slot.rootMsgId()),
                slot.spooledTimeMillis(),
                endpoint == null ? storedMillis : endpoint.expirationMillis(storedMillis),
                item.attempts() + 1,
                Optional.ofNullable(slot.deadLetter()));
    }
}
