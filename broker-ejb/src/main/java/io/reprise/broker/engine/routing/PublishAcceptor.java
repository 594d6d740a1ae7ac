package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.access.PublishRight;
import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.DraftSubjects;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.FirstDelivery;
import io.reprise.broker.engine.commit.MessagePlacer;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.ParkedPublishes;
import io.reprise.broker.engine.commit.ReplayLogQuota;
import io.reprise.broker.engine.commit.RoutingDecision;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The steps that plain and XA publishes share: routing, rejecting messages that cannot be stored, and building their
 * metadata. Used only by the committer thread.
 */
final class PublishAcceptor {
    private final VpnState state;
    private final EndpointDirectory directory;
    private final PublishPlanner planner;
    private final CommitCounters counters;
    private final ParkedPublishes parked;
    private final long maxOperationBytes;

    PublishAcceptor(VpnCore core, VpnState state) {
        this.state = state;
        this.directory = core.directory();
        this.planner = new PublishPlanner(core, state);
        this.counters = core.counters();
        this.parked = core.parked();
        this.maxOperationBytes = core.store().maxRowBytes() / 2;
    }

    /**
     * The result of planning an operation.
     *
     * @param isDecided false if the operation must wait until the commit being built (draft) is stored
     * @param accepted the decision for each message; null if nothing is stored now, because the operation was rejected, made to
     *     wait for replay log space, or deferred
     */
    record Plan(boolean isDecided, @Nullable List<RoutingDecision> accepted) {
        private static final Plan HANDLED = new Plan(true, null);
        private static final Plan DEFERRED = new Plan(false, null);
    }

    /**
     * Routes and admits the messages of an operation.
     *
     * @param acks the messages that the operation removes from endpoints
     */
    Plan plan(Operation operation, EncodedUnit work, List<AckRef> acks, Draft draft) {
        List<EncodedMessage> messages = work.messages();
        Rejected denied = checkAccess(work.right(), messages);
        if (denied != null) {
            operation.settle(denied);
            return Plan.HANDLED;
        }
        Set<String> direct = draft.directTopics();
        if (!direct.isEmpty()
                && messages.stream()
                        .anyMatch(next -> direct.contains(next.message().topic().text()))) {
            return Plan.DEFERRED; // in this commit it would reach subscribers before the direct message
        }
        if (parked.isBehindAnother(messages)) {
            parked.park(operation, messages);
            return Plan.HANDLED;
        }
        List<RoutingDecision> planned = planner.plan(work.publisher(), messages, acks, work.transacted(), draft);
        if (planned.size() == 1 && planned.get(0) instanceof RoutingDecision.ReplayLogFull noRoom) {
            return handleFullLog(noRoom, operation, messages);
        }
        if (planned.size() == 1 && planned.get(0) instanceof RoutingDecision.SessionsEnd ending) {
            // They get an entry of their own, because a shared transaction can commit before the draft is stored.
            if (draft.isEmpty()) {
                ending.records().forEach(change -> draft.addEffect(new Effect.SessionChanged(change)));
            }
            return Plan.DEFERRED;
        }
        return rejectIfInvalid(planned, operation, draft) ? Plan.HANDLED : new Plan(true, planned);
    }

    private @Nullable Rejected checkAccess(PublishRight right, List<EncodedMessage> messages) {
        for (EncodedMessage encoded : messages) {
            BrokerException denied = right.recheck(directory, encoded.message().topic());
            if (denied != null) {
                return new Rejected(denied.code(), String.valueOf(denied.getMessage()));
            }
        }
        return null;
    }

    /** Parks a direct message if a publish on its topic is already parked, and returns whether it did. */
    boolean parkIfBehindParked(DirectOrderingOperation ordering) {
        return parked.parkIfBehind(ordering, ordering.subject());
    }

    /** Plans where a direct message is stored. Full endpoints are skipped without notifying the publisher. */
    Plan planPromotion(PromoteOperation promote, Draft draft) {
        List<RoutingDecision> planned =
                planner.plan(HistoryNote.Client.UNKNOWN, promote.message(), List.of(), false, draft);
        RoutingDecision decision = planned.get(0);
        if (decision instanceof RoutingDecision.ReplayLogFull noRoom) {
            if (noRoom.verdict() == ReplayLogQuota.Verdict.IN_THE_NEXT_ENTRY) {
                return Plan.DEFERRED;
            }
            promote.settle(new Rejected(ErrorCode.REPLAY_LOG_QUOTA_EXCEEDED, "no room in the replay log"));
            return Plan.HANDLED;
        }
        boolean hasPlacements = decision instanceof RoutingDecision.Accepted accepted
                && !accepted.placements().isEmpty();
        if (!hasPlacements) {
            promote.settle(Outcomes.DONE);
            return Plan.HANDLED;
        }
        return new Plan(true, planned);
    }

    private Plan handleFullLog(
            RoutingDecision.ReplayLogFull noRoom, Operation operation, List<EncodedMessage> messages) {
        return switch (noRoom.verdict()) {
            case IN_THE_NEXT_ENTRY -> Plan.DEFERRED;
            case NEVER -> {
                parked.reject(
                        operation,
                        ErrorCode.MESSAGE_TOO_BIG,
                        messages.size(),
                        noRoom.unitBytes() + " B: more than its quota");
                yield Plan.HANDLED;
            }
            case NOT_NOW, FITS -> {
                parked.park(operation, messages);
                yield Plan.HANDLED;
            }
        };
    }

    private boolean rejectIfInvalid(List<RoutingDecision> planned, Operation operation, Draft draft) {
        Rejected refusal = null;
        if (planned.size() == 1 && planned.get(0) instanceof RoutingDecision.Refused refused) {
            refusal = refused.outcome();
        } else if (entryBytes(planned, operation, draft) > maxOperationBytes) {
            refusal = new Rejected(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "not stored: the log entry needs " + entryBytes(planned, operation, draft)
                            + " B, including a reference for each endpoint; allowed: " + maxOperationBytes
                            + " B, half of the database's max_allowed_packet");
        }
        if (refusal == null) {
            return false;
        }
        operation.settle(refusal);
        return true;
    }

    private long entryBytes(List<RoutingDecision> planned, Operation operation, Draft draft) {
        long placements = 0;
        long delays = 0;
        long keyBytes = 0;
        for (RoutingDecision next : planned) {
            if (next instanceof RoutingDecision.Accepted accepted) {
                placements += accepted.placements().size();
                delays += countDelays(accepted, draft);
                keyBytes +=
                        Draft.keyBytes(accepted.keys(), accepted.placements().size());
            }
        }
        return operation.entryBytes() + Draft.placementBytes(placements) + Draft.delayBytes(delays) + keyBytes;
    }

    /** Counts the endpoints on which the message's first delivery is delayed. */
    private long countDelays(RoutingDecision.Accepted accepted, Draft draft) {
        long deliveryTimeMillis = accepted.message().message().deliveryTimeMillis();
        long delays = 0;
        for (Placement placement : accepted.placements()) {
            EndpointConfig endpoint = directory.byId(placement.endpointId());
            if (endpoint != null
                    && FirstDelivery.untilMillis(endpoint.settings(), deliveryTimeMillis, draft.nowMillis()) != 0) {
                delays++;
            }
        }
        return delays;
    }

    /** Builds an accepted message's metadata, without an id, and appends its body to the commit being built. */
    MessageSlot buildSlot(RoutingDecision.Accepted accepted, Draft draft) {
        MessageSlot slot = buildSlot(accepted, draft, draft::appendContent);
        if (slot.body().upload() != null && !slot.placements().isEmpty()) {
            draft.keepUploaded(slot.body(), accepted.message().content());
        }
        return slot;
    }

    /** Stores a message's content, given with its checksum, and returns its location. */
    interface ContentSink {
        BodyLocation append(byte[] content, int crc32c);
    }

    /** Like the other {@code buildSlot}, but appends the body to {@code sink}. */
    MessageSlot buildSlot(RoutingDecision.Accepted accepted, Draft draft, ContentSink sink) {
        EncodedMessage encoded = accepted.message();
        Message message = encoded.message();
        List<Placement> placements = DraftSubjects.placements(accepted);
        return new MessageSlot(
                0,
                message.topic().text(),
                encoded.sizeBytes(),
                message.priority(),
                message.deliveryMode() == DeliveryMode.PERSISTENT,
                accepted.logged(),
                draft.timeMillis(),
                accepted.senderExpirationMillis(),
                SubjectPosition.NONE,
                placements,
                needsBody(accepted, placements) ? storeBody(encoded, sink) : BodyLocation.NOT_STORED,
                message.dmqEligible(),
                message.deliveryTimeMillis(),
                message.deliveryMode() == DeliveryMode.DIRECT,
                null,
                accepted.keys());
    }

    /** A topic message always needs its body for subscribers without a queue, even if no endpoint matches. */
    private static boolean needsBody(RoutingDecision.Accepted accepted, List<Placement> placements) {
        boolean isOnSubject = !accepted.message().message().topic().isQueueTopic()
                && !accepted.keys().cancels();
        return accepted.logged() || !placements.isEmpty() || isOnSubject;
    }

    static BodyLocation storeBody(EncodedMessage encoded, Draft draft) {
        return storeBody(encoded, draft::appendContent);
    }

    private static BodyLocation storeBody(EncodedMessage encoded, ContentSink sink) {
        UploadRef upload = encoded.upload();
        BodyLocation location = upload == null
                ? sink.append(encoded.content(), encoded.crc32c())
                : new BodyLocation(upload, encoded.uploadOffset(), encoded.content().length, encoded.crc32c());
        LargeBody largeBody = encoded.message().largeBody();
        return largeBody == null
                ? location
                : location.withChunks(new BodyLocation.Chunks(UploadRef.of(largeBody.id()), largeBody.length()));
    }

    /** Assigns the message's id, and places it on its endpoints. */
    MessageSlot place(MessageSlot template, Draft draft) {
        MessageSlot slot =
                MessagePlacer.place(StagingRouting.atCommit(template, directory, draft), state, directory, draft);
        for (Placement placement : slot.placements()) {
            if (placement.endpointId() != VpnState.SNAPSHOTS) {
                draft.expectDelivery(placement, slot.msgId());
            }
        }
        return slot;
    }

    /** Returns the acks that change the state. An outdated one, such as from before a replay, has no effect. */
    List<AckRef> effectiveAcks(List<EngineDelivery> deliveries, Draft draft) {
        if (deliveries.isEmpty()) {
            return List.of();
        }
        List<AckRef> acks = new ArrayList<>(deliveries.size());
        for (EngineDelivery delivery : deliveries) {
            AckRef ref = delivery.ref();
            if (delivery.settlement() == EngineDelivery.Settlement.SETTLED || !draft.isRemovable(ref)) {
                counters.voidAcks.increment();
            }
            if (delivery.settlement() != EngineDelivery.Settlement.SETTLED && draft.isAcknowledgeable(ref)) {
                acks.add(ref);
            }
        }
        return acks;
    }
}
