package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Replaceable;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.StoredKeys;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.message.LargeBody;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies the keys of the messages in the commit being built ({@link Draft}): it removes the messages that they replace,
 * and records their groups and their own keys [LOG.md L31]. Used only by the {@link Committer} thread.
 */
public final class DraftKeys {

    private final Draft draft;
    private final VpnDispatch dispatch;
    private final Map<Scope, List<Replaceable>> added = new HashMap<>(0);
    private final Set<Long> withdrawn = new HashSet<>(0);
    private final Map<EndpointDispatch, List<Long>> reserved = new HashMap<>(0);

    /** A last-value key applies to one endpoint, and a schedule key {@linkplain StoredKeys#ANYWHERE to all}. */
    private record Scope(KeyDigest key, long endpointId) {}

    DraftKeys(Draft draft, VpnDispatch dispatch) {
        this.draft = draft;
        this.dispatch = dispatch;
    }

    /** Returns the messages that a new one with this key would replace on an endpoint, or on all. */
    public List<Replaceable> replaceable(KeyDigest key, long endpointId) {
        List<Replaceable> found = new ArrayList<>(draft.state().keys().replaceable(key, endpointId));
        found.addAll(added.getOrDefault(new Scope(key, endpointId), List.of()));
        found.removeIf(old ->
                draft.isRemoved(old.ref()) || (old.untilMillis() != 0 && old.untilMillis() <= draft.nowMillis()));
        return found;
    }

    /** Returns whether a logged message was replaced or cancelled before its delivery time. */
    public boolean isWithdrawn(MessageSlot logged) {
        return logged.keys().schedule() != null
                && (withdrawn.contains(logged.msgId()) || draft.state().keys().isWithdrawn(logged.msgId()));
    }

    /** Applies the keys of a message that was just added to the draft. */
    void placed(MessageSlot slot, EndpointDirectory directory) {
        draft.addKeyBytes(slot);
        MessageKeys keys = slot.keys();
        if (keys.duplicateId() != null) {
            draft.duplicateIds().accept(keys.duplicateId(), directory.vpn().settings());
        }
        if (keys.schedule() != null && slot.alias() == null) {
            withdraw(keys.schedule());
            // A message that waits for live subscribers keeps its key there, whatever the endpoints do.
            if (slot.logged() && !DelayedSlots.isDelayed(slot)) {
                recordSchedule(slot, StoredKeys.inReplayLog(slot.msgId()));
            }
        }
        for (Placement placement : slot.placements()) {
            EndpointState state = draft.state().endpoint(placement.endpointId());
            if (state == null) {
                continue;
            }
            AckRef ref = new AckRef(state.id(), state.generationOf(slot.msgId()), slot.msgId(), slot.sizeBytes());
            EndpointConfig endpoint = directory.byId(state.id());
            if (endpoint != null) {
                recordGroupAndSchedule(slot, endpoint, ref);
                replaceLastValue(slot, endpoint, ref);
            } else if (DelayedSlots.isDelayed(slot)) {
                recordSchedule(slot, ref);
            }
        }
    }

    /**
     * Records the keys of a replay's copy. It replaces nothing, and only a schedule key can replace it. The draft is
     * sealed in that case, because an entry applies its removals before it adds copies.
     */
    public void replayed(MessageSlot logged, EndpointConfig endpoint, int generation) {
        recordGroupAndSchedule(
                logged, endpoint, new AckRef(endpoint.id(), generation, logged.msgId(), logged.sizeBytes()));
        if (logged.keys().schedule() != null) {
            draft.seal();
        }
    }

    private void recordGroupAndSchedule(MessageSlot slot, EndpointConfig endpoint, AckRef ref) {
        if (slot.keys().group() != 0 && endpoint.ordersGroups()) {
            draft.addEffect(new Effect.Grouped(
                    ref.endpointId(), ref.generation(), ref.msgId(), slot.keys().group()));
        }
        recordSchedule(slot, ref);
    }

    private void recordSchedule(MessageSlot slot, AckRef ref) {
        KeyDigest key = slot.keys().schedule();
        if (key != null && slot.deliveryTimeMillis() > draft.nowMillis()) {
            add(
                    new Replaceable(ref, key, slot.deliveryTimeMillis(), slot.logged(), slot.rootMsgId()),
                    StoredKeys.ANYWHERE);
        }
    }

    /** A message that waits for its delivery time is not a current value, and neither is a dead letter. */
    private void replaceLastValue(MessageSlot slot, EndpointConfig endpoint, AckRef ref) {
        KeyDigest key = slot.keys().lastValues().get(endpoint.id());
        if (key != null && slot.deliveryTimeMillis() <= draft.nowMillis() && slot.deadLetter() == null) {
            replaceable(key, endpoint.id()).forEach(old -> remove(old.ref()));
            added.remove(new Scope(key, endpoint.id()));
            add(new Replaceable(ref, key, 0, false, slot.rootMsgId()), endpoint.id());
        }
    }

    private void withdraw(KeyDigest key) {
        for (Replaceable old : replaceable(key, StoredKeys.ANYWHERE)) {
            long msgId = old.ref().msgId();
            if (!old.ref().equals(StoredKeys.inReplayLog(msgId))) {
                remove(old.ref());
            }
            if (old.logged() && msgId > draft.state().log().trimmedThroughMsgId() && withdrawn.add(msgId)) {
                draft.addEffect(new Effect.Withdrawn(msgId));
            }
        }
        added.remove(new Scope(key, StoredKeys.ANYWHERE));
    }

    private void add(Replaceable replaceable, long endpointId) {
        draft.addEffect(replaceable);
        added.computeIfAbsent(new Scope(replaceable.key(), endpointId), none -> new ArrayList<>(1))
                .add(replaceable);
    }

    private void remove(AckRef ref) {
        if (ref.endpointId() == VpnState.SNAPSHOTS) {
            draft.remove(ref, DelayedSlots.DROPPED);
        } else if (reserveIfNeeded(ref)) {
            draft.remove(ref, Removal.REPLACED);
        }
    }

    /**
     * Returns false if the message must stay, because it is in flight. Removing it would let the next message of its
     * ordered group or partition start early, or delete a large body that its consumer is reading.
     */
    private boolean reserveIfNeeded(AckRef ref) {
        EndpointDispatch endpoint = dispatch.endpoint(ref.endpointId());
        if (endpoint == null || !draft.isOnEndpoint(ref) || endpoint.awaitsLoading(ref.msgId())) {
            return true; // it is new in this draft, or a replay keeps it from consumers
        }
        if (ref.sizeBytes() <= LargeBody.CHUNK_BYTES
                && endpoint.config().settings().partitionCount() == 0
                && draft.state().keys().group(ref.endpointId(), ref.generation(), ref.msgId()) == 0) {
            return true;
        }
        if (!endpoint.reservations().reserveEvenIfCorrupt(ref.msgId())) {
            return false;
        }
        reserved.computeIfAbsent(endpoint, none -> new ArrayList<>()).add(ref.msgId());
        return true;
    }

    /** Offers the messages again that a failed draft would have replaced. */
    void restoreReserved() {
        reserved.forEach((endpoint, msgIds) -> endpoint.reservations().restore(msgIds));
        reserved.clear();
    }
}
