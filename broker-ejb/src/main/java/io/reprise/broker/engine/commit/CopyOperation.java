package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.commit.AdmissionCheck.Rejection;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.KeyHash;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Copies a message from the replay log or an endpoint, or moves it, under a new id and with a new time to live [LOG.md L13]. */
public final class CopyOperation extends Operation {
    /** The {@link #sourceId} that denotes the replay log. */
    public static final long FROM_REPLAY_LOG = -1;

    private final VpnCore core;
    private final MessageSlot original;
    private final long sourceId;
    private final long endpointId;
    private final long ttlMillis;
    private final @Nullable Integer keyHash;
    private final MessageKeys keys;
    /** The endpoint on which the original is reserved for removal; null for a copy. */
    private final @Nullable EndpointDispatch movedFrom;

    /**
     * Reads the message, and so may block on the database.
     *
     * @param sourceId the id of the endpoint that holds the message, or {@link #FROM_REPLAY_LOG}
     */
    public CopyOperation(VpnCore core, MessageSlot original, long sourceId, long endpointId) {
        this(core, original, sourceId, endpointId, null);
    }

    /** Also removes the original, which must be reserved. The reservation is cancelled if the operation is rejected. */
    public static CopyOperation move(VpnCore core, MessageSlot original, EndpointDispatch source, long endpointId) {
        return new CopyOperation(core, original, source.config().id(), endpointId, source);
    }

    private CopyOperation(
            VpnCore core, MessageSlot original, long sourceId, long endpointId, @Nullable EndpointDispatch movedFrom) {
        super(core.timeoutMillis());
        this.movedFrom = movedFrom;
        this.core = core;
        this.original = original;
        this.sourceId = sourceId;
        this.endpointId = endpointId;
        StoredContent stored = core.reader().readSingle(original.msgId());
        Message message = stored == null ? null : MessageCodec.decode(stored.content());
        this.ttlMillis = message == null ? original.ttlMillis() : message.ttlMillis();
        this.keyHash = message == null ? null : KeyHash.of(message);
        EndpointConfig target = core.directory().byId(endpointId);
        this.keys = message == null || target == null
                ? original.keys()
                : original.keys()
                        .withLastValue(message, endpointId, target.settings().lastValueKey());
    }

    @Override
    public int entryBytes() {
        return 64 + Draft.moveBytes(List.of(original.withKeys(keys)));
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (movedFrom != null && outcome instanceof Rejected) {
            movedFrom.reservations().restore(List.of(original.msgId()));
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        VpnState state = draft.state();
        EndpointDirectory directory = core.directory();
        OverflowControl overflow = core.overflow();
        EndpointConfig endpoint = directory.byId(endpointId);
        EndpointState endpointState = state.endpoint(endpointId);
        if (endpoint == null || endpointState == null) {
            settle(new Rejected(ErrorCode.NOT_FOUND, "the endpoint has been deleted"));
            return true;
        }
        if (draft.added(endpointId).lastValueMsgId != 0) {
            return false; // The age of that value is known once it is committed.
        }
        Rejected sourceMissing = checkSource(draft);
        Rejected refusal = sourceMissing == null ? checkSuperseded(endpoint, draft) : sourceMissing;
        if (refusal != null) {
            settle(refusal);
            return true;
        }
        long addedBytes = draft.added(endpoint.id()).bytes;
        Rejection rejection = AdmissionCheck.checkMove(
                endpoint,
                endpointState,
                addedBytes,
                overflow.limitBytes(endpoint, endpointState, addedBytes),
                original.sizeBytes());
        if (rejection == null && movedFrom == null) {
            rejection = AdmissionCheck.forLackOfRoom(
                    endpoint, core.room().check(endpointId, original.sizeBytes(), addedBytes, draft.addedBytes()));
        }
        if (rejection != null) {
            settle(rejection.rejected());
            return true;
        }
        MessageSlot placed = MessagePlacer.place(template(endpoint, draft), state, directory, draft);
        if (movedFrom != null) {
            draft.remove(movedFrom.ref(original.msgId(), original.sizeBytes()), Removal.PURGED);
        }
        draft.include(this, new Stored(placed.msgId(), 1));
        return true;
    }

    /** Returns a rejection if the message has left its source since it was looked up; otherwise null. */
    private @Nullable Rejected checkSource(Draft draft) {
        VpnState state = draft.state();
        long msgId = original.msgId();
        if (sourceId == FROM_REPLAY_LOG) {
            return msgId > state.log().trimmedThroughMsgId() && !state.keys().isErased(msgId)
                    ? null
                    : new Rejected(
                            ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                            "message " + msgId + " is no longer in the replay log");
        }
        EndpointState source = state.endpoint(sourceId);
        boolean isPresent = movedFrom == null
                ? source != null && source.contains(msgId)
                : movedFrom.reservations().isReserved(msgId)
                        && draft.isRemovable(movedFrom.ref(msgId, original.sizeBytes()));
        return isPresent
                ? null
                : new Rejected(ErrorCode.NOT_FOUND, "message " + msgId + " is no longer on its endpoint");
    }

    /** Returns a rejection if the sender has withdrawn the message, or if an older value would replace a newer one; otherwise null. */
    private @Nullable Rejected checkSuperseded(EndpointConfig endpoint, Draft draft) {
        String refused = "message " + original.msgId() + " cannot be " + (movedFrom == null ? "copied: " : "moved: ");
        if (draft.keys().isWithdrawn(original)) {
            return new Rejected(
                    ErrorCode.NOT_ALLOWED, refused + "its sender has cancelled or replaced it by its schedule key");
        }
        if (LastValues.mayBeReplacedByStaged(original.withKeys(keys), endpoint, core.directory(), draft)) {
            return new Rejected(ErrorCode.NOT_ALLOWED, refused + LastValues.stagedRefusal(endpoint));
        }
        boolean isScheduled = original.deliveryTimeMillis() > draft.nowMillis();
        long replaced = Math.max(
                LastValues.ofQueue(endpoint, draft), isScheduled ? 0 : LastValues.withKey(endpoint, keys, draft));
        return replaced > original.rootMsgId()
                ? new Rejected(ErrorCode.NOT_ALLOWED, refused + LastValues.refusal(endpoint))
                : null;
    }

    private MessageSlot template(EndpointConfig endpoint, Draft draft) {
        long expirationMillis = AdmissionCheck.deadline(draft.nowMillis(), ttlMillis);
        Placement placement = AdmissionCheck.placement(
                endpoint,
                PartitionKey.on(endpoint, keyHash, 0),
                original.priority(),
                expirationMillis,
                draft.nowMillis());
        return original.withKeys(keys)
                .movedTo(
                        placement,
                        expirationMillis,
                        Alias.ofCopy(original.rootMsgId(), endpoint.id(), endpoint.name()));
    }
}
