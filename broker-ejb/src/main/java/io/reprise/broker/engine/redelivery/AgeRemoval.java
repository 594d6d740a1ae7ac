package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.traffic.Traffic;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.publish.CommitOutcome;
import java.time.Duration;
import java.util.List;

/** Deletes reserved messages that exceed a queue's {@code maxMsgAge}, unless the limit has changed or a replay has started since. */
final class AgeRemoval extends Operation {

    private final EndpointDispatch queue;
    private final List<AckRef> refs;
    private final Duration limit;
    private boolean obsolete;

    AgeRemoval(EndpointDispatch queue, List<AckRef> refs, Duration limit, long timeoutMillis) {
        super(timeoutMillis);
        this.queue = queue;
        this.refs = refs;
        this.limit = limit;
    }

    @Override
    public int entryBytes() {
        return 64 + 8 * refs.size();
    }

    @Override
    protected boolean decide(Draft draft) {
        obsolete = !queue.config().settings().maxMsgAge().equals(limit)
                || queue.storedSummary().replay().state().isRunning();
        for (AckRef ref : refs) {
            if (!obsolete && queue.reservations().isReserved(ref.msgId()) && draft.isRemovable(ref)) {
                draft.remove(ref, Effect.Removal.EXPIRED);
                queue.traffic().disposed(DeathReason.TTL, Traffic.Disposal.DELETED);
            }
        }
        draft.include(this, Outcomes.DONE);
        return true;
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (obsolete || outcome instanceof CommitOutcome.Rejected) {
            queue.reservations().restore(refs.stream().map(AckRef::msgId).toList());
        }
    }
}
