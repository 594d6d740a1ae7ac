package io.reprise.broker.engine.routing;

import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.publish.BranchId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to commit or roll back a prepared XA branch.
 *
 * @param bodies for a commit, the bodies of the branch's messages [LOG.md L26]
 * @param heuristic the outcome to keep, if an administrator made the decision
 */
record BranchCompletion(
        BranchId branch,
        boolean isCommit,
        List<BranchBody> bodies,
        @Nullable TransactionView heuristic) {
    int entryBytes() {
        return 256
                + bodies.stream().mapToInt(body -> 128 + body.content().length).sum();
    }
}
