package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.format.FormatLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Marks the entries whose acknowledgements belong in the record [LOG.md L38]. Used only by the {@link Committer} thread. */
record AckMarker(VpnState state, EndpointDirectory directory) {

    /** The first entry that can be marked always is, which dates the start of the record. */
    EntryHead mark(EntryHead head, FormatLevel level) {
        if (directory.replayLog() == null || !level.allows(FormatLevel.TWO)) {
            return head;
        }
        boolean begins = !state.acks().hasBegun();
        boolean acknowledges = false;
        Map<Long, Long> roots = new TreeMap<>();
        for (Effect effect : head.effects()) {
            if (effect instanceof Removed removed
                    && removed.reason() == Removal.ACKNOWLEDGED
                    && isDurable(removed.endpointId())) {
                acknowledges = true;
                addRoots(removed, roots);
            }
        }
        if (!begins && !acknowledges) {
            return head;
        }
        List<Effect> effects = new ArrayList<>(head.effects());
        effects.add(new Effect.AcksRecorded(begins ? state.lastTimeMillis() : 0, roots));
        return head.with(head.messages(), effects);
    }

    private boolean isDurable(long endpointId) {
        EndpointConfig endpoint = directory.byId(endpointId);
        return endpoint != null && !endpoint.isTemporary();
    }

    /** Recovery could not look these up, because a newer checkpoint row may already lack the message. */
    private void addRoots(Removed removed, Map<Long, Long> roots) {
        EndpointState endpoint = Objects.requireNonNull(state.endpoint(removed.endpointId()));
        for (long msgId : removed.msgIds()) {
            long root = endpoint.rootOf(removed.generation(), msgId);
            if (root != 0) {
                roots.put(msgId, root);
            }
        }
    }
}
