package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.commit.Admission.Refusal;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Appends a logged or spooled message to an endpoint under a new id, restarting its time to live [LOG.md L13]. */
public final class CopyOperation extends Operation {
    /** The {@link #sourceId} that denotes the replay log. */
    public static final long OF_LOG = -1;

    private final VpnCore core;
    private final MessageSlot original;
    private final long sourceId;
    private final long endpointId;

    /**
     * @param sourceId the id of the endpoint that holds the message, or {@link #FROM_REPLAY_LOG}
     */
    public CopyOperation(VpnCore core, MessageSlot original, long sourceId, long endpointId) {
        super(core.timeoutMillis());
        this.core = core;
        this.original = original;
        this.sourceId = sourceId;
        this.endpointId = endpointId;
    }

    @Override
    public int entryBytes() {
        return 64 + Draft.moveBytes(List.of(original));
    }

    @Override
    protected boolean decide(Draft draft) {
        VpnState state = draft.state();
        EndpointDirectory directory = core.directory();
        Overflow overflow = core.overflow();
        EndpointConfig endpoint = directory.byId(endpointId);
        EndpointState on = state.endpoint(endpointId);
        if (endpoint == null || on == null) {
            settle(new Rejected(ErrorCode.NOT_FOUND, "the endpoint has been deleted"));
            return true;
        }
        Rejected gone = gone(state);
        if (gone != null) {
            settle(gone);
            return true;
        }
        long addedBytes = draft.added(endpoint.id()).bytes;
        Refusal refusal = Admission.refusalToMove(
                endpoint, on, addedBytes, overflow.limitBytes(endpoint, on, addedBytes), original.sizeBytes());
        if (refusal != null) {
            settle(refusal.rejected());
            return true;
        }
        overflow.admitted(endpoint, on, addedBytes + original.sizeBytes(), draft);
        MessageSlot placed = LastValue.place(template(original, endpoint, draft), state, directory, draft);
        draft.include(this, new Stored(placed.msgId(), 1));
        return true;
    }

    /** Returns a rejection if the message has left its source since it was looked up; otherwise null. */
    private @Nullable Rejected gone(VpnState state) {
        long msgId = original.msgId();
        if (sourceId == OF_LOG) {
            return msgId > state.log().trimmedThroughMsgId()
                    ? null
                    : new Rejected(
                            ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                            "message " + msgId + " is no longer in the replay log");
        }
        EndpointState source = state.endpoint(sourceId);
        return source != null && source.contains(msgId)
                ? null
                : new Rejected(ErrorCode.NOT_FOUND, "message " + msgId + " is no longer on its endpoint");
    }

    private static MessageSlot template(MessageSlot original, EndpointConfig endpoint, Draft draft) {
        long expirationMillis = Admission.deadline(draft.nowMillis(), original.ttlMillis());
        Placement placement = Admission.placement(
                endpoint,
                PartitionKey.of(original, endpoint.id()),
                original.priority(),
                expirationMillis,
                draft.nowMillis());
        return original.moved(
                placement,
                expirationMillis,
                new Alias(original.rootMsgId(), false, endpoint.id(), endpoint.name(), null));
    }
}
