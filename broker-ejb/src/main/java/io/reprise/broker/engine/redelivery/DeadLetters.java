package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.LastValues;
import io.reprise.broker.engine.commit.MessagePlacer;
import io.reprise.broker.engine.commit.OverflowControl;
import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.deliver.failure.DeadLetterCapacity;
import io.reprise.broker.engine.deliver.failure.RecentFailures;
import io.reprise.broker.engine.deliver.failure.RejectedDeadLetters;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.DeadLetterEvent;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.room.Room;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.traffic.Traffic;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.RetryObstacle;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Moves messages to dead message queues, and retries them. Each move is one commit, which removes the message from one endpoint and adds it
 * to the other under a new id that refers to the original [LOG.md L13]. Used only by the committer thread, except where noted.
 */
final class DeadLetters {
    private static final DeadLetterCapacity NO_CAPACITY = new DeadLetterCapacity(-1, 0, 0, false);

    private final EndpointDirectory directory;
    private final OverflowControl overflow;
    private final VpnDispatch dispatch;
    private final Room room;

    DeadLetters(VpnCore core) {
        this.directory = core.directory();
        this.overflow = core.overflow();
        this.dispatch = core.dispatch();
        this.room = core.room();
    }

    /**
     * Moves a message to its endpoint's dead message queue or expiry queue. The message is deleted instead only if the endpoint asks for that:
     * it names no such queue, or it respects the flag of a message that is not DMQ-eligible.
     *
     * @return false if the message could be neither moved nor deleted; it then stays on its endpoint
     */
    boolean deadLetter(
            AckRef ref, MessageSlot slot, DeathReason reason, int deliveries, RecentFailures failures, Draft draft) {
        EndpointConfig source = directory.byId(ref.endpointId());
        if (source == null) {
            return false;
        }
        EndpointConfig target = targetOf(source, reason);
        // An expired copy for an MQTT subscriber is deleted [MQTT-3.3.2-5].
        if (shouldDelete(source, reason, slot.dmqEligible())
                || (isExpiry(reason) && EndpointName.isMqtt(source.name()))) {
            if (!allowsDeletion(reason)) {
                return false;
            }
            recordDisposal(source, reason, Traffic.Disposal.DELETED);
            draft.remove(ref, toRemoval(reason));
            return true;
        }
        if (target == null
                || target.id() == source.id()
                || tryAdmit(target, slot.sizeBytes(), true, draft) != null
                || maxMessages(source, target, reason) <= Math.max(0, draft.added(target.id()).messages)
                || slot.sizeBytes()
                        > shareBytes(
                                source,
                                target,
                                draft.added(target.id()).bytes,
                                draft.added(source.id()).deadLetterBytes)) {
            recordDisposal(source, reason, Traffic.Disposal.MOVE_FAILED);
            return false;
        }
        recordDisposal(source, reason, Traffic.Disposal.MOVED);
        DeadLetterEvent earlierDeath =
                slot.alias() == null ? null : slot.alias().firstDeath();
        DeadLetterEvent firstDeath = earlierDeath == null
                ? new DeadLetterEvent(
                        reason,
                        source.name(),
                        draft.nowMillis(),
                        deliveries,
                        recoveryCommitNo(ref, draft),
                        source.kind() == EndpointKind.TOPIC_ENDPOINT)
                : earlierDeath;
        Alias alias = new Alias(
                slot.rootMsgId(),
                true,
                source.id(),
                source.name(),
                firstDeath,
                failures.of(slot, deliveries),
                ReturnPath.of(slot.alias(), directory).endpointIds());
        int partition = PartitionKey.of(slot, source.id());
        // The expiration times from the publisher and the source endpoint do not apply on the dead message queue.
        var placement = isExpiry(reason) && expiresBackTo(source, target)
                ? AdmissionCheck.placementUntil(target, partition, slot.priority(), 0, draft.nowMillis())
                : AdmissionCheck.placement(target, partition, slot.priority(), 0, draft.nowMillis());
        place(slot.movedTo(placement, slot.senderExpirationMillis(), alias), draft);
        draft.removeDeadLettered(ref, toRemoval(reason));
        return true;
    }

    /** Returns 0 unless the message is a copy of a stored recovery. */
    private static long recoveryCommitNo(AckRef ref, Draft draft) {
        EndpointState source = draft.state().endpoint(ref.endpointId());
        ReplayScope scope =
                source == null ? ReplayScope.REPLACE : source.replay().scopeOf(ref.generation());
        return scope.isRecovery() ? scope.recoveryCommitNo() : 0;
    }

    /**
     * Moves a dead letter back to its source endpoint, with its delivery count and time to live reset. If the source is
     * another dead message queue, the message remains a dead letter there.
     *
     * @return null if the message was moved, otherwise the reason why it was not
     */
    @Nullable
    RetryBlocker retry(AckRef ref, DeadMessage message, Draft draft) {
        MessageSlot slot = message.slot();
        Alias alias = slot.alias();
        DeadLetter deadLetter = slot.deadLetter();
        if (alias == null || deadLetter == null) {
            return new RetryBlocker(RetryObstacle.NOT_DEAD, "it was published to this queue, not dead-lettered");
        }
        ReturnPath path = ReturnPath.of(alias, directory);
        EndpointConfig destination = path.next(directory);
        if (destination == null) {
            return new RetryBlocker(RetryObstacle.ORIGIN_DELETED, "'" + deadLetter.endpointName() + "' was deleted");
        }
        if (destination.id() == ref.endpointId()) {
            return new RetryBlocker(
                    RetryObstacle.NO_ROOM, destination.label() + " is both its source and its current queue");
        }
        String refusal = tryAdmit(
                destination, slot.sizeBytes(), !path.before(destination).isEmpty(), draft);
        if (refusal != null) {
            return new RetryBlocker(RetryObstacle.NO_ROOM, refusal);
        }
        RetryBlocker blocker = lastValueBlocker(destination, slot, draft);
        if (blocker != null) {
            return blocker;
        }
        List<Long> remainingPath = path.before(destination);
        long expirationMillis =
                remainingPath.isEmpty() ? AdmissionCheck.deadline(draft.nowMillis(), message.ttlMillis()) : 0;
        // The source's partition count may have changed. A dead letter keeps its partition, like the other messages
        // with its key.
        int partition = PartitionKey.on(
                destination,
                remainingPath.isEmpty() ? message.keyHash() : null,
                PartitionKey.of(slot, ref.endpointId()));
        place(
                slot.movedTo(
                        AdmissionCheck.placement(
                                destination, partition, slot.priority(), expirationMillis, draft.nowMillis()),
                        remainingPath.isEmpty() ? expirationMillis : slot.senderExpirationMillis(),
                        new Alias(
                                alias.rootMsgId(),
                                false,
                                destination.id(),
                                destination.name(),
                                alias.firstDeath(),
                                null,
                                remainingPath)),
                draft);
        draft.remove(ref, Removal.RETRIED);
        return null;
    }

    /** Withholds from delivery the reserved messages for which {@link #deadLetter} returned false. */
    void hold(EndpointDispatch source, List<MessageSlot> messages, DeathReason reason) {
        dispatch.hold(source, messages, reason, held -> estimateCapacity(source.config(), held));
    }

    /** Withholds the reserved messages that {@link RejectedDeadLetters} keeps, until their queue gets a dead message queue. */
    void keepRejected(EndpointDispatch source, List<MessageSlot> messages) {
        dispatch.hold(
                source,
                messages,
                DeathReason.REJECTED,
                held -> isExpiry(held) || targetName(source.config(), held).isPresent()
                        ? estimateCapacity(source.config(), held)
                        : NO_CAPACITY);
    }

    /** Estimates what {@link #deadLetter} would accept. Safe to call from any thread. */
    DeadLetterCapacity estimateCapacity(EndpointConfig source, DeathReason reason) {
        EndpointConfig target = targetOf(source, reason);
        if (shouldDelete(source, reason, true)) {
            return new DeadLetterCapacity(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, true);
        }
        boolean deletesIneligible = shouldDelete(source, reason, false);
        return target == null || target.id() == source.id()
                ? new DeadLetterCapacity(-1, 0, 0, deletesIneligible)
                : new DeadLetterCapacity(
                        Math.min(freeBytes(target), shareBytes(source, target, 0, 0)),
                        maxMessages(source, target, reason),
                        target.settings().maxDeadLetterBytes(),
                        deletesIneligible);
    }

    /** Only expiry is limited by the heap, because a whole backlog can expire without a send to refuse. */
    private long maxMessages(EndpointConfig source, EndpointConfig target, DeathReason reason) {
        return isExpiry(reason) ? room.maxExpiredMessages(source.id(), target) : Long.MAX_VALUE;
    }

    /** Returns the size of the largest dead letter that leaves room for other endpoints, given what the entry being built adds. */
    private long shareBytes(EndpointConfig source, EndpointConfig target, long addedToTarget, long addedBySource) {
        EndpointDispatch queue = dispatch.endpoint(target.id());
        return queue == null || ignoresQuota(queue) || discardsOldest(queue)
                ? Long.MAX_VALUE
                : room.maxDeadLetterBytes(
                        source.id(), target, queue.storedSummary().usedBytes() + addedToTarget, addedBySource);
    }

    private static boolean ignoresQuota(EndpointDispatch queue) {
        return queue.config().settings().isLastValueQueue()
                || queue.storedSummary().replay().state().holdsBack();
    }

    private static boolean discardsOldest(EndpointDispatch queue) {
        return OverflowControl.discardsOld(queue.config().settings()) && queue.canDiscard();
    }

    private long freeBytes(EndpointConfig target) {
        EndpointDispatch targetDispatch = dispatch.endpoint(target.id());
        EndpointSettings settings = target.settings();
        if (targetDispatch == null || !settings.ingressEnabled()) {
            return -1;
        }
        if (ignoresQuota(targetDispatch)) {
            return Long.MAX_VALUE;
        }
        return settings.maxSpoolBytes()
                - (discardsOldest(targetDispatch)
                        ? 0
                        : targetDispatch.storedSummary().usedBytes());
    }

    private void place(MessageSlot moved, Draft draft) {
        MessagePlacer.place(moved, draft.state(), directory, draft);
    }

    /** Returns the queue for the messages that are dead-lettered for this reason; empty if they are deleted. */
    static Optional<EndpointName> targetName(EndpointConfig source, DeathReason reason) {
        return isExpiry(reason)
                ? source.settings().expiryMsgQueue()
                : source.settings().deadMsgQueue();
    }

    private @Nullable EndpointConfig targetOf(EndpointConfig source, DeathReason reason) {
        Optional<EndpointName> name = targetName(source, reason);
        return name.isEmpty()
                ? null
                : directory.byName(EndpointKind.QUEUE, name.get().text());
    }

    /** Returns whether the queues' own TTLs would carry a message from the target back to the source, and so around for ever. */
    private boolean expiresBackTo(EndpointConfig source, EndpointConfig target) {
        Set<Long> visited = new HashSet<>();
        EndpointConfig next = target;
        while (next != null && expiresEverything(next.settings()) && visited.add(next.id())) {
            next = targetOf(next, DeathReason.TTL);
        }
        return visited.contains(source.id());
    }

    private static boolean expiresEverything(EndpointSettings settings) {
        return settings.respectTtlEnabled()
                && !(settings.defaultTtl().isZero() && settings.maxTtl().isZero());
    }

    private static boolean shouldDelete(EndpointConfig source, DeathReason reason, boolean eligible) {
        return (targetName(source, reason).isEmpty() && !hasNowhereToGo(source, reason))
                || (!eligible && source.settings().respectDmqEligibleEnabled());
    }

    /**
     * Returns whether a message that a consumer cannot process is held, although its endpoint names no dead message queue. The VPN's own dead
     * message queue names none because it ends the chain, and not because anybody asked for a deletion.
     */
    static boolean hasNowhereToGo(EndpointConfig source, DeathReason reason) {
        return switch (reason) {
            case REDELIVERY, CONSUMER_LOST, REJECTED ->
                source.isDefaultDeadMessageQueue()
                        && source.settings().deadMsgQueue().isEmpty();
            case TTL, OVERFLOW, ADMIN -> false;
        };
    }

    /** Admits a message to the endpoint on which it first failed. Returns null, or the reason for the refusal. */
    @Nullable
    String tryAdmitRetry(EndpointConfig source, int sizeBytes, Draft draft) {
        return tryAdmit(source, sizeBytes, false, draft);
    }

    /** Admits a message, possibly evicting the oldest. Returns null, or the reason for the refusal. */
    private @Nullable String tryAdmit(EndpointConfig target, int sizeBytes, boolean dead, Draft draft) {
        EndpointState targetState = draft.state().endpoint(target.id());
        if (targetState == null) {
            return target.label() + " is being created";
        }
        long addedBytes = draft.added(target.id()).bytes;
        long limitBytes = overflow.limitBytes(target, targetState, addedBytes);
        int maxBytes = dead
                ? target.settings().maxDeadLetterBytes()
                : target.settings().maxMsgSizeBytes();
        AdmissionCheck.Rejection refusal =
                AdmissionCheck.checkMove(target, targetState, addedBytes, limitBytes, sizeBytes, maxBytes);
        if (refusal != null) {
            return refusal.text();
        }
        return null;
    }

    /** Returns why a last-value queue cannot take this dead letter back, or null. */
    @Nullable
    RetryBlocker lastValueBlocker(EndpointConfig destination, MessageSlot slot, Draft draft) {
        if (hasNewerValue(destination, slot, draft)) {
            return new RetryBlocker(RetryObstacle.REPLACED, LastValues.refusal(destination));
        }
        if (LastValues.mayBeReplacedByStaged(slot, destination, directory, draft)) {
            return new RetryBlocker(RetryObstacle.NO_ROOM, LastValues.stagedRefusal(destination));
        }
        return null;
    }

    /** Returns whether a last-value queue holds a message that would have replaced this dead letter. */
    private static boolean hasNewerValue(EndpointConfig destination, MessageSlot slot, Draft draft) {
        return LastValues.withKey(destination, slot.keys(), draft) >= slot.rootMsgId()
                || LastValues.ofQueue(destination, draft) != 0;
    }

    private static boolean isExpiry(DeathReason reason) {
        return switch (reason) {
            case TTL -> true;
            case REDELIVERY, CONSUMER_LOST, REJECTED, OVERFLOW, ADMIN -> false;
        };
    }

    private static boolean allowsDeletion(DeathReason reason) {
        return switch (reason) {
            case REDELIVERY, CONSUMER_LOST, REJECTED, TTL, OVERFLOW -> true;
            case ADMIN -> false;
        };
    }

    private static Removal toRemoval(DeathReason reason) {
        return switch (reason) {
            case REDELIVERY, CONSUMER_LOST -> Removal.REDELIVERY_LIMIT;
            case TTL -> Removal.EXPIRED;
            case OVERFLOW -> Removal.OVERFLOW;
            case ADMIN -> Removal.PURGED;
            case REJECTED -> Removal.REJECTED;
        };
    }

    private void recordDisposal(EndpointConfig source, DeathReason reason, Traffic.Disposal disposal) {
        EndpointDispatch endpoint = dispatch.endpoint(source.id());
        if (endpoint != null) {
            endpoint.traffic().disposed(reason, disposal);
        }
    }
}
