package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.MessagePlacer;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.engine.commit.ReplayLogQuota;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.KeyHash;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.Corrections;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a reserved dead letter with a corrected message on the endpoint where it first failed.
 *
 * <p>An order on {@code orders/eu} that failed on {@code billing} has been processed by {@code shipping}, which must not get it again. The
 * correction is therefore not routed. It is stored on no endpoint, and a moved message refers to it [LOG.md L13]. For the same reason the
 * replay log records it only if it is addressed to that queue.
 */
final class EditOperation extends Operation {
    /** Keeps the body within the log entry, without an upload [LOG.md L4]. */
    private static final int MAX_BYTES = 256_000;

    private final VpnCore core;
    private final EndpointDispatch deadQueue;
    private final MessageSlot original;
    private final EncodedMessage corrected;

    EditOperation(VpnCore core, EndpointDispatch deadQueue, MessageSlot original, EncodedMessage corrected) {
        super(core.timeoutMillis());
        this.core = core;
        this.deadQueue = deadQueue;
        this.original = original;
        this.corrected = corrected;
    }

    /** Throws if the original is not text, or either message is too large. */
    static EncodedMessage corrected(Message original, ReplicationGroupMsgId id, String text) {
        requireEditableSize(original);
        Message corrected = Corrections.of(original, id, text);
        requireEditableSize(corrected);
        return EncodedMessage.of(corrected);
    }

    private static void requireEditableSize(Message message) {
        if (message.sizeBytes() > MAX_BYTES) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "editing a message",
                    message.sizeBytes() + " B",
                    "at most " + MAX_BYTES + " B");
        }
    }

    @Override
    public int entryBytes() {
        return 64 + corrected.entryBytes() + Draft.moveBytes(List.of(original));
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected) {
            deadQueue.reservations().restore(List.of(original.msgId()));
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        if (!draft.isEmpty()) {
            return false; // Last values and the room in the replay log are certain only between entries.
        }
        AckRef ref = deadQueue.ref(original.msgId(), original.sizeBytes());
        if (!deadQueue.reservations().isReserved(ref.msgId()) || !draft.isRemovable(ref)) {
            return refuse("it has been removed");
        }
        EndpointConfig source = core.directory()
                .byId(ReturnPath.of(original.alias(), core.directory())
                        .endpointIds()
                        .get(0));
        if (source == null) {
            return refuse("its source endpoint was deleted");
        }
        String obstacle = obstacle(source, draft);
        if (obstacle != null) {
            return refuse(obstacle);
        }
        draft.remove(ref, Removal.PURGED);
        draft.include(this, new CommitOutcome.Stored(place(source, draft), 1));
        return true;
    }

    private @Nullable String obstacle(EndpointConfig source, Draft draft) {
        DeadLetters deadLetters = new DeadLetters(core);
        RetryBlocker blocker = deadLetters.lastValueBlocker(source, original.withKeys(keysOn(source)), draft);
        if (blocker != null) {
            return blocker.text();
        }
        if (isLogged(source)
                && core.replayLogQuota().check(corrected.sizeBytes(), draft) != ReplayLogQuota.Verdict.FITS) {
            return "the replay log is full";
        }
        return deadLetters.tryAdmitRetry(source, corrected.sizeBytes(), draft);
    }

    private boolean refuse(String reason) {
        settle(new CommitOutcome.Rejected(
                ErrorCode.NOT_ALLOWED, "message " + original.msgId() + " cannot be retried: " + reason));
        return true;
    }

    private MessageKeys keysOn(EndpointConfig source) {
        return original.keys()
                .withLastValue(
                        corrected.message(), source.id(), source.settings().lastValueKey());
    }

    private boolean isLogged(EndpointConfig source) {
        TopicName topic = corrected.message().topic();
        return source.kind() == EndpointKind.QUEUE
                && topic.isQueueTopic()
                && topic.queueName().equals(source.name())
                && core.replayLogQuota().accepts(topic);
    }

    /** Returns the message's id on the endpoint. */
    private long place(EndpointConfig source, Draft draft) {
        Message message = corrected.message();
        MessageSlot slot = storeBody(source, draft);
        long expirationMillis = slot.senderExpirationMillis();
        // Marked as direct, a topic's message takes no position on its topic.
        long rootMsgId = add(message.topic().isQueueTopic() ? slot : slot.asDirect(), draft);
        draft.history()
                .add(new HistoryNote.Corrected(
                        deadQueue.config().id(), original.msgId(), original.rootMsgId(), rootMsgId));
        Placement placement = AdmissionCheck.placement(
                source,
                PartitionKey.on(source, KeyHash.of(message), 0),
                original.priority(),
                expirationMillis,
                draft.nowMillis());
        Alias link = Alias.ofCopy(rootMsgId, source.id(), source.name());
        return add(slot.withKeys(keysOn(source)).movedTo(placement, expirationMillis, link), draft);
    }

    private MessageSlot storeBody(EndpointConfig source, Draft draft) {
        BodyLocation body = draft.appendContent(corrected.content(), corrected.crc32c());
        boolean direct = false;
        return new MessageSlot(
                0,
                original.topic(),
                corrected.sizeBytes(),
                original.priority(),
                original.persistent(),
                isLogged(source),
                draft.timeMillis(),
                AdmissionCheck.deadline(draft.nowMillis(), corrected.message().ttlMillis()),
                SubjectPosition.NONE,
                List.of(),
                body,
                original.dmqEligible(),
                original.deliveryTimeMillis(),
                direct,
                null,
                original.keys());
    }

    private long add(MessageSlot slot, Draft draft) {
        return MessagePlacer.place(slot, draft.state(), core.directory(), draft).msgId();
    }
}
