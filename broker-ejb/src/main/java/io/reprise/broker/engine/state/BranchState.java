package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.store.LogEntry;
import java.util.List;

/**
 * An XA branch that is prepared but not yet committed or rolled back.
 *
 * @param branch its identifier
 * @param prepareCommitNo the commit that holds its bodies
 * @param work the changes that it makes on commit
 * @param asOf the commit that its loaded checkpoint row reflects; 0 if it was not loaded
 */
public record BranchState(BranchId branch, long prepareCommitNo, PreparedWork work, long asOf) {
    /**
     * Returns its messages, given the read of its entry.
     * Prefers the locations in the entry, because compaction moves bodies. After a log repair, only the state has the branch.
     */
    public List<MessageSlot> currentMessages(List<LogEntry> entries) {
        if (!entries.isEmpty() && EntryCodec.isIntact(entries.get(0).head())) {
            for (Effect effect : EntryCodec.decode(entries.get(0).head()).effects()) {
                if (effect instanceof Effect.BranchPrepared prepared
                        && prepared.branch().equals(branch)) {
                    return prepared.work().messages();
                }
            }
        }
        return work.messages();
    }
}
