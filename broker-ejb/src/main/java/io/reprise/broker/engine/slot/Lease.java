package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.SlotLease;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One use of a slot, from the admission of its unit until the log has its outcome. {@link SlotLeases} guards its state. */
final class Lease {
    enum State {
        /** The application's transaction may still be running. */
        OPEN,
        /** The slot is about to be read, or its outcome is being stored. */
        RESOLVING,
        /** The last attempt to resolve it failed, and will be repeated. */
        STALLED
    }

    final SlotLease.Id id;
    final SlotUnit unit;

    /** What the VPN's state reserves for the lease. It has acknowledgements only after a takeover, when there are no {@link #deliveries}. */
    final PreparedWork reserved;

    /** They are being settled, so nothing can return their messages before the lease is resolved. */
    final List<EngineDelivery> deliveries;

    final long openedMillis;

    /** {@code Stored} or {@code Rejected} once the log has the outcome; {@code Unknown} if that is left to the next owner. */
    final CompletableFuture<CommitOutcome> outcome;

    /** Answers those who wait for the current attempt to resolve the lease. */
    CompletableFuture<CommitOutcome> attempt = new CompletableFuture<>();

    /** Null after a takeover, when the clients of the unit are unknown. */
    @Nullable
    SlotDecisions decisions;

    volatile Slot slot;
    State state = State.OPEN;

    /** Whether the log has the outcome. Set by the committer thread. */
    volatile boolean folded;

    /** Whether the slot's row no longer exists. */
    volatile boolean deleted;

    /** When a lock first kept the slot from being fenced. */
    OptionalLong lockedSinceMillis = OptionalLong.empty();

    Lease(SlotClaim claim, SlotUnit unit, PreparedWork reserved, List<EngineDelivery> deliveries, long nowMillis) {
        this.id = claim.id;
        this.slot = claim.slot;
        this.outcome = claim.outcome;
        this.unit = unit;
        this.reserved = reserved;
        this.deliveries = deliveries;
        this.openedMillis = nowMillis;
    }

    /** Returns the messages of the {@link #deliveries}, until the log has the outcome. */
    List<AckRef> unresolvedAcks() {
        return folded ? List.of() : deliveries.stream().map(EngineDelivery::ref).toList();
    }

    /**
     * Keeps the sessions of the deliveries from taking later messages until the lease is resolved. The failure of a delivery that is
     * being settled takes effect only if the slot turns out to be uncommitted.
     */
    void holdBackSessions() {
        deliveries.forEach(EngineDelivery::fail);
    }

    /** Fails the deliveries, once the slot has been fenced and found uncommitted. */
    void failDeliveries() {
        for (EngineDelivery delivery : deliveries) {
            delivery.settlingFailed();
            delivery.fail();
        }
    }
}
