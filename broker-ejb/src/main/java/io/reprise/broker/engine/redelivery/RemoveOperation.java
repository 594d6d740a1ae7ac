package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.model.publish.CommitOutcome;
import java.util.List;

/**
 * Removes up to 1,000 reserved messages from an endpoint [LOG.md L19]. The reservations are cancelled only if the
 * operation is rejected. While its outcome is unknown, no consumer may receive the messages.
 */
public final class RemoveOperation extends Operation {
    private final EndpointDispatch source;
    private final List<AckRef> refs;
    private final Removal reason;

    public RemoveOperation(EndpointDispatch source, List<AckRef> refs, Removal reason, long timeoutMillis) {
        super(timeoutMillis);
        this.source = source;
        this.refs = refs;
        this.reason = reason;
    }

    @Override
    public int entryBytes() {
        return 64 + 8 * refs.size();
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected) {
            source.reservations().restore(refs.stream().map(AckRef::msgId).toList());
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        for (AckRef ref : refs) {
            if (draft.isRemovable(ref)) {
                draft.remove(ref, reason);
            }
        }
        draft.include(this, Outcomes.DONE);
        return true;
    }
}
