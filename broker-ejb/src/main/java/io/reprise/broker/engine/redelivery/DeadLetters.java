package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.Admission;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.LastValue;
import io.reprise.broker.engine.commit.Overflow;
import io.reprise.broker.engine.commit.PartitionKey;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.DeadLetterRoom;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.RecentFailures;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Death;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.traffic.Traffic;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.management.RetryObstacle;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Moves messages to dead message queues, and retries them. Each move is one entry, which removes the message from one
 * endpoint and adds it to the other under a new id that refers to the original [LOG.md L13]. Used only by the committer
 * thread, except where noted.
 */
final class DeadLetters {

    private final EndpointDirectory directory;
    private final Overflow overflow;
    private final VpnDispatch dispatch;

    DeadLetters(VpnCore core) {
        this.directory = core.directory();
        this.overflow = core.overflow();
        this.dispatch = core.dispatch();
    }

    /**
     * Moves a message to its endpoint's dead message queue. The message is deleted instead if the endpoint names no
     * such queue. It is also deleted if it is not DMQ-eligible, and the endpoint respects that flag or the queue does
     * not exist.
     *
     * @return false if the message could be neither moved nor deleted; it then stays on its endpoint
     */
    boolean die(
            AckRef ref, MessageSlot slot, DeathReason reason, int deliveries, RecentFailures failures, Draft draft) {
        EndpointConfig on = directory.byId(ref.endpointId());
        if (on == null) {
            return false;
        }
        EndpointConfig target = target(on);
        // An expired copy for an MQTT subscriber is deleted [MQTT-3.3.2-5].
        if (isDeleted(on, target, slot.dmqEligible())
                || (reason == DeathReason.TTL && EndpointName.isMqtt(on.name()))) {
            if (reason == DeathReason.ADMIN) {
                return false;
            }
            count(on, reason, Traffic.Disposal.DELETED);
            draft.remove(ref, removal(reason));
            return true;
        }
        if (target == null || target.id() == on.id() || refusal(target, slot, draft) != null) {
            count(on, reason, Traffic.Disposal.MOVE_FAILED);
            return false;
        }
        count(on, reason, Traffic.Disposal.MOVED);
        Death before = slot.alias() == null ? null : slot.alias().first();
        Death first = before == null ? new Death(reason, on.name(), draft.nowMillis(), deliveries) : before;
        Alias alias = new Alias(
                slot.rootMsgId(),
                true,
                on.id(),
                on.name(),
                first,
                failures.of(slot, deliveries),
                ReturnPath.of(slot.alias(), directory).endpointIds());
        // The expiration times from the publisher and the source endpoint do not apply on the dead message queue.
        place(
                slot.moved(
                        Admission.placement(
                                target, PartitionKey.of(slot, on.id()), slot.priority(), 0, draft.nowMillis()),
                        slot.senderExpirationMillis(),
                        alias),
                draft);
        draft.remove(ref, removal(reason));
        return true;
    }

    /**
     * Moves a dead letter back to its source endpoint, with its delivery count and time to live reset. If the source is
     * another dead message queue, the message remains a dead letter there.
     *
     * @return null if the message was moved, otherwise the reason why it was not
     */
    @Nullable
    Obstruction retry(AckRef ref, DeadMessage message, Draft draft) {
        MessageSlot slot = message.slot();
        Alias alias = slot.alias();
        DeadLetter letter = slot.deadLetter();
        if (alias == null || letter == null) {
            return new Obstruction(RetryObstacle.NOT_DEAD, "it was published to this queue, not dead-lettered");
        }
        ReturnPath path = ReturnPath.of(alias, directory);
        EndpointConfig home = path.next(directory);
        if (home == null) {
            return new Obstruction(RetryObstacle.ORIGIN_DELETED, "'" + letter.endpointName() + "' was deleted");
        }
        if (home.id() == ref.endpointId()) {
            return new Obstruction(RetryObstacle.NO_ROOM, home.label() + " is both its source and its current queue");
        }
        String refusal = refusal(home, slot, draft);
        if (refusal != null) {
            return new Obstruction(RetryObstacle.NO_ROOM, refusal);
        }
        if (hasNewerValue(home, draft)) {
            return new Obstruction(
                    RetryObstacle.REPLACED, home.label() + " is a last-value queue with a newer message");
        }
        List<Long> rest = path.before(home);
        long expirationMillis = rest.isEmpty() ? Admission.deadline(draft.nowMillis(), message.ttlMillis()) : 0;
        place(
                slot.moved(
                        Admission.placement(
                                home,
                                PartitionKey.of(slot, ref.endpointId()),
                                slot.priority(),
                                expirationMillis,
                                draft.nowMillis()),
                        rest.isEmpty() ? expirationMillis : slot.senderExpirationMillis(),
                        new Alias(alias.rootMsgId(), false, home.id(), home.name(), alias.first(), null, rest)),
                draft);
        draft.remove(ref, Removal.RETRIED);
        return null;
    }

    /** Holds reserved messages for which {@link #deadLetter} returned false. */
    void hold(EndpointDispatch on, List<MessageSlot> messages, DeathReason reason) {
        dispatch.hold(on, messages, reason, () -> room(on.config()));
    }

    /** Estimates what {@link #deadLetter} would accept. Safe to call from any thread. */
    DeadLetterRoom room(EndpointConfig on) {
        EndpointConfig target = target(on);
        if (isDeleted(on, target, true)) {
            return new DeadLetterRoom(Long.MAX_VALUE, Long.MAX_VALUE, true);
        }
        boolean deletesIneligible = isDeleted(on, target, false);
        return target == null || target.id() == on.id()
                ? new DeadLetterRoom(-1, 0, deletesIneligible)
                : new DeadLetterRoom(freeBytes(target), target.settings().maxMsgSizeBytes(), deletesIneligible);
    }

    private long freeBytes(EndpointConfig target) {
        EndpointDispatch there = dispatch.endpoint(target.id());
        EndpointSettings settings = target.settings();
        if (there == null || !settings.ingressEnabled()) {
            return -1;
        }
        if (settings.isLastValueQueue() || there.durable().replay().state().holdsBack()) {
            return Long.MAX_VALUE;
        }
        boolean makesRoom = settings.overflowPolicy() == OverflowPolicy.DISCARD_OLD && there.canDiscard();
        return settings.maxSpoolBytes() - (makesRoom ? 0 : there.durable().usedBytes());
    }

    private void place(MessageSlot moved, Draft draft) {
        LastValue.place(moved, draft.state(), directory, draft);
    }

    private @Nullable EndpointConfig target(EndpointConfig of) {
        Optional<EndpointName> name = of.settings().deadMsgQueue();
        return name.isEmpty()
                ? null
                : directory.byName(EndpointKind.QUEUE, name.get().text());
    }

    private static boolean isDeleted(EndpointConfig on, @Nullable EndpointConfig target, boolean eligible) {
        EndpointSettings settings = on.settings();
        return settings.deadMsgQueue().isEmpty()
                || !eligible && (settings.respectDmqEligibleEnabled() || target == null);
    }

    /**
     * Admits a message to an endpoint, which may evict its oldest messages. Returns null on success, otherwise the
     * reason for display.
     */
    private @Nullable String refusal(EndpointConfig target, MessageSlot slot, Draft draft) {
        EndpointState there = draft.state().endpoint(target.id());
        if (there == null) {
            return target.label() + " is being created";
        }
        long addedBytes = draft.added(target.id()).bytes;
        long limitBytes = overflow.limitBytes(target, there, addedBytes);
        Admission.Refusal refusal = Admission.refusalToMove(target, there, addedBytes, limitBytes, slot.sizeBytes());
        if (refusal != null) {
            return refusal.text();
        }
        overflow.admitted(target, there, addedBytes + slot.sizeBytes(), draft);
        return null;
    }

    /**
     * Returns whether a last-value queue holds a message, which must be newer than one that was dead-lettered from it.
     */
    private boolean hasNewerValue(EndpointConfig home, Draft draft) {
        EndpointState there = draft.state().endpoint(home.id());
        return home.settings().isLastValueQueue()
                && there != null
                && there.messages() + draft.added(home.id()).messages > 0;
    }

    private static Removal removal(DeathReason reason) {
        return switch (reason) {
            case REDELIVERY, CONSUMER_LOST -> Removal.REDELIVERY_LIMIT;
            case TTL -> Removal.EXPIRED;
            case OVERFLOW -> Removal.OVERFLOW;
            case ADMIN -> Removal.PURGED;
            case REJECTED -> Removal.REJECTED;
        };
    }

    private void count(EndpointConfig on, DeathReason reason, Traffic.Disposal disposal) {
        EndpointDispatch endpoint = dispatch.endpoint(on.id());
        if (endpoint != null) {
            endpoint.traffic().disposed(reason, disposal);
        }
    }
}
