package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.deliver.state.ClaimInfo;
import io.reprise.broker.engine.deliver.state.PendingDeliveryMark;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns a message that a session has claimed into its delivery. It reads the message, and withholds one that is corrupt, expired, at its
 * delivery limit, forbidden or behind another with its key. Used by the session's receiving thread, without the {@link DispatchMonitor}.
 */
final class ClaimReader {
    private static final System.Logger LOG = SafeLogger.of(ClaimReader.class);

    private final EngineSession session;
    private final EngineFlow flow;
    private final EndpointDispatch dispatch;
    private final SessionDispatcher dispatcher;

    ClaimReader(EngineSession session) {
        this.session = session;
        this.flow = session.flow();
        this.dispatch = session.dispatch();
        this.dispatcher = dispatch.sessionDispatcher();
    }

    /** Reads a claimed message and creates its delivery. Returns null if the caller must try the next message. */
    @Nullable
    EngineDelivery deliveryOf(long msgId) {
        boolean done = false;
        try {
            StoredContent stored = read(msgId);
            Message message = stored == null ? null : decode(stored);
            EngineDelivery delivery = stored == null || message == null ? null : admit(stored, message);
            done = true;
            return delivery;
        } finally {
            if (!done) {
                dispatcher.release(session, msgId);
            }
        }
    }

    /** Reads a claimed message. Returns null if it is corrupt or was removed meanwhile. */
    private @Nullable StoredContent read(long msgId) {
        try {
            StoredContent stored = dispatcher.read(msgId);
            if (stored == null) {
                hold(msgId, "message " + msgId + " is on " + dispatch.config().label() + " but not in the log", null);
            }
            return stored;
        } catch (StoreUnavailableException e) {
            throw e.readFailure("message " + msgId + " on " + dispatch.config().label());
        } catch (RuntimeException e) {
            hold(msgId, String.valueOf(e.getMessage()), e);
            return null;
        }
    }

    private @Nullable Message decode(StoredContent stored) {
        try {
            return dispatch.context().reader().decode(stored);
        } catch (RuntimeException e) {
            hold(stored.slot().msgId(), String.valueOf(e.getMessage()), e);
            return null;
        }
    }

    /**
     * Withholds a corrupt message, so that the others are still delivered [LOG.md L11]. A message removed during the
     * read is not an error.
     */
    private void hold(long msgId, String problem, @Nullable Throwable cause) {
        if (dispatcher.hold(session, msgId)) {
            LOG.log(System.Logger.Level.ERROR, "message held: " + problem, cause);
        }
    }

    /** Creates the delivery, or dead-letters a message that has expired or reached its delivery limit. */
    private @Nullable EngineDelivery admit(StoredContent stored, Message message) {
        MessageSlot slot = stored.slot();
        Placement placement = dispatch.placement(slot);
        ClaimInfo claimInfo = dispatcher.claimInfo(Lanes.priority(placement.lane()), slot.msgId());
        DeathReason deadLetterReason = deadLetterReason(placement, claimInfo);
        if (deadLetterReason != null) {
            if (dispatch.reservations().reserveClaimed(session, slot.msgId())) {
                if (deadLetterReason == DeathReason.REDELIVERY) {
                    flow.policy().exhaustedWhenClaimed(slot.msgId(), claimInfo.attempts());
                }
                dispatch.context().sink().deadLetter(dispatch, List.of(slot), deadLetterReason);
            }
            return null;
        }
        if (!flow.mayRead(slot.topic())) {
            dispatcher.forbidden().skip(session, slot);
            return null;
        }
        return dispatcher.keyGate().admits(session, slot.msgId(), message)
                ? create(slot, placement, claimInfo, message)
                : null;
    }

    /** Returns why the message must be dead-lettered, or null if it may be delivered. */
    private @Nullable DeathReason deadLetterReason(Placement placement, ClaimInfo claimInfo) {
        if (claimInfo.rejected()) {
            return DeathReason.REJECTED;
        }
        long expirationMillis = placement.expirationMillis();
        if (expirationMillis != 0 && dispatch.context().clock().millis() >= expirationMillis) {
            return DeathReason.TTL;
        }
        return flow.policy().isExhausted(claimInfo.attempts())
                        && !dispatch.redo().isSerial()
                ? DeathReason.REDELIVERY
                : null;
    }

    private @Nullable EngineDelivery create(
            MessageSlot slot, Placement placement, ClaimInfo claimInfo, Message message) {
        AckRef ref = dispatch.ref(slot.msgId(), slot.sizeBytes());
        int priority = Lanes.priority(placement.lane());
        int attempt = claimInfo.attempts() + 1;
        EngineDelivery delivery = new EngineDelivery(
                session,
                ref,
                slot,
                new ReplicationGroupMsgId(dispatch.context().originBits(), slot.rootMsgId()),
                message,
                slot.spooledTimeMillis(),
                placement.expirationMillis(),
                claimInfo,
                claimInfo.mustMark() ? new PendingDeliveryMark(ref, attempt, priority) : null);
        if (claimInfo.isBeyondHorizon()) {
            dispatch.context()
                    .sink()
                    .storeMarks(List.of(new PendingDeliveryMark(ref, 0, priority)))
                    .await()
                    .orThrow();
        }
        dispatch.context().tokens().add(delivery);
        return dispatcher.take(priority, delivery) ? delivery : null;
    }
}
