package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.model.publish.BranchId;

/**
 * An XA branch that is prepared but not yet committed or rolled back.
 *
 * @param branch its identifier
 * @param prepareCommitNo the commit that holds its bodies
 * @param work the changes that it makes on commit
 * @param asOf the commit that its loaded checkpoint row reflects; 0 if it was not loaded
 */
public record BranchState(BranchId branch, long prepareCommitNo, PreparedWork work, long asOf) {}
