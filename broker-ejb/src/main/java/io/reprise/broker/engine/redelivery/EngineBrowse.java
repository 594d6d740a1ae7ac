package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.IdSearch;
import io.reprise.broker.engine.deliver.StoredContent;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.redelivery.EndpointWalk.Step;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Set;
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
    private final EndpointWalk walk;
    private final ArrayDeque<Step> page = new ArrayDeque<>();

    EngineBrowse(VpnCore core, long originBits, long endpointId, @Nullable Selector selector) {
        this.core = core;
        this.originBits = originBits;
        this.endpointId = endpointId;
        this.selector = selector;
        Set<String> ids = selector == null ? Set.of() : selector.requiredIds();
        EndpointDispatch dispatch = core.dispatch().endpoint(endpointId);
        this.search = ids.isEmpty() || dispatch == null ? null : dispatch.search(ids);
        this.walk = new EndpointWalk(endpointId, search);
    }

    private record Browsed(
            Message message,
            long msgId,
            ReplicationGroupMsgId replicationGroupMsgId,
            long spooledTimeMillis,
            long expirationMillis,
            int deliveryCount,
            Optional<DeadLetter> deadLetter)
            implements StoredMessage {}

    @Override
    public @Nullable StoredMessage next() {
        Step step = nextStep();
        while (step != null) {
            Browsed message = visit(step);
            page.remove();
            walk.passed(step);
            if (message != null && isWanted(message)) {
                return message;
            }
            step = nextStep();
        }
        return null;
    }

    private @Nullable Browsed visit(Step step) {
        if (search == null) {
            return readable(step);
        }
        Browsed read = search.excludes(step.msgId()) ? null : readable(step);
        search.visited(step.lane(), step.msgId(), read == null ? null : read.message());
        return read;
    }

    private boolean isWanted(Browsed message) {
        return selector == null
                || selector.matches(
                        message.message(),
                        message.deliveryCount(),
                        message.deadLetter().orElse(null));
    }

    private @Nullable Step nextStep() {
        if (page.isEmpty()) {
            page.addAll(core.atBoundary(walk::page));
        }
        return page.peek();
    }

    /** Reads a message, or returns null if it has been removed or is corrupt. */
    private @Nullable Browsed readable(Step step) {
        try {
            return read(step);
        } catch (StoreUnavailableException e) {
            throw e.readFailure("message " + step.msgId());
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "message " + step.msgId() + " can't be browsed", e);
            return null;
        }
    }

    private @Nullable Browsed read(Step step) {
        MessageSlot slot = core.reader().slot(step.msgId());
        StoredContent stored = slot == null ? null : core.reader().read(slot.rootMsgId());
        if (slot == null || stored == null) {
            return null;
        }
        EndpointConfig endpoint = core.directory().byId(endpointId);
        long storedMillis = step.isCopy() ? step.expirationMillis() : slot.expirationMillis(endpointId);
        return new Browsed(
                MessageCodec.decode(stored.content()),
                step.msgId(),
                new ReplicationGroupMsgId(originBits, slot.rootMsgId()),
                slot.spooledTimeMillis(),
                endpoint == null ? storedMillis : endpoint.expirationMillis(storedMillis),
                step.attempts() + 1,
                Optional.ofNullable(slot.deadLetter()));
    }
}
