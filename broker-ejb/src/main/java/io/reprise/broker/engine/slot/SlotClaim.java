package io.reprise.broker.engine.slot;

import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.SlotLease;
import java.util.concurrent.CompletableFuture;

/** A slot that is set aside for a work unit while the unit is admitted. Thread-safe. */
public final class SlotClaim {
    final Slot slot;
    final SlotLease.Id id;
    final CompletableFuture<CommitOutcome> outcome = new CompletableFuture<>();

    SlotClaim(Slot slot, long stamp) {
        this.slot = slot;
        this.id = new SlotLease.Id(slot.id(), stamp);
    }

    /** Returns the unit's final outcome, which is {@code Rejected} only if the unit can never take effect. */
    public PendingOutcome outcome() {
        return new FutureOutcome(outcome, 0);
    }
}
