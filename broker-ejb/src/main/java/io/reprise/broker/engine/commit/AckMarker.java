package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.WorkOrder;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Marks the entries whose acknowledgements belong in the record [LOG.md L38, L44]. Used only by the {@link Committer} thread. */
record AckMarker(VpnState state, EndpointDirectory directory) {

    /** The first entry that can be marked always is, which dates the start of the record. */
    EntryHead mark(Draft draft) {
        EntryHead head = draft.head();
        if (directory.replayLog() == null) {
            return head;
        }
        boolean begins = !state.acks().hasBegun();
        List<Removed> acknowledged = new ArrayList<>();
        for (Effect effect : head.effects()) {
            if (effect instanceof Removed removed
                    && removed.reason() == Removal.ACKNOWLEDGED
                    && isDurable(removed.endpointId())) {
                acknowledged.add(removed);
            }
        }
        if (!begins && acknowledged.isEmpty() && draft.consumed().isEmpty()) {
            return head;
        }
        long beginMillis = begins ? state.lastTimeMillis() : 0;
        List<Effect> effects = new ArrayList<>(head.effects());
        effects.add(new Effect.Consumed(beginMillis, withUnnumbered(draft.consumed(), acknowledged)));
        return head.with(head.messages(), effects);
    }

    private boolean isDurable(long endpointId) {
        EndpointConfig endpoint = directory.byId(endpointId);
        return endpoint != null && !endpoint.isTemporary();
    }

    /** Adds those of transactions that began to commit before the log was created, or below format level 3. */
    private List<Consumption> withUnnumbered(List<Consumption> numbered, List<Removed> acknowledged) {
        record Key(long endpointId, long msgId) {}
        Set<Key> known = new HashSet<>();
        numbered.forEach(each -> known.add(new Key(each.endpointId(), each.msgId())));
        List<Consumption> all = new ArrayList<>(numbered);
        for (Removed removed : acknowledged) {
            for (long msgId : removed.msgIds()) {
                long published = publishedId(removed, msgId);
                if (known.add(new Key(removed.endpointId(), published))) {
                    all.add(new Consumption(
                            removed.endpointId(),
                            published,
                            WorkOrder.inEntry(state.lastCommitNo() + 1, all.size()),
                            endpoint(removed)
                                    .replay()
                                    .scopeOf(removed.generation())
                                    .recoveryCommitNo(),
                            null));
                }
            }
        }
        return all;
    }

    private long publishedId(Removed removed, long msgId) {
        long root = endpoint(removed).rootOf(removed.generation(), msgId);
        return root == 0 ? msgId : root;
    }

    private EndpointState endpoint(Removed removed) {
        return Objects.requireNonNull(state.endpoint(removed.endpointId()));
    }
}
