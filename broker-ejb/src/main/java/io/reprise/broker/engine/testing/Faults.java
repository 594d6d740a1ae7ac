package io.reprise.broker.engine.testing;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** The faults that a test has requested and that have not occurred yet. Thread-safe. */
final class Faults {
    private final AtomicInteger failedCommits = new AtomicInteger();
    private final AtomicInteger lostAcknowledgements = new AtomicInteger();

    /** The delivery whose acknowledgement was left out of each prepared branch. */
    private final Map<BranchId, Delivery> unacknowledged = new ConcurrentHashMap<>();

    void failNextCommit() {
        failedCommits.incrementAndGet();
    }

    void loseNextAcknowledgement() {
        lostAcknowledgements.incrementAndGet();
    }

    void cancel() {
        failedCommits.set(0);
        lostAcknowledgements.set(0);
    }

    /** Returns whether this unit must fail. An empty unit only asks for the outcome of an earlier one. */
    boolean takeFailure(WorkUnit unit) {
        return !unit.isEmpty() && take(failedCommits);
    }

    /** Returns the delivery whose acknowledgement this unit must lose, or null. */
    @Nullable
    Delivery takeLostAcknowledgement(WorkUnit unit) {
        return unit.acknowledgements().stream()
                .filter(delivery -> delivery.token() != Delivery.NO_TOKEN)
                .findFirst()
                .filter(delivery -> take(lostAcknowledgements))
                .orElse(null);
    }

    void prepared(Xid xid, Delivery lost) {
        unacknowledged.put(BranchId.of(xid), lost);
    }

    /** Returns the delivery whose acknowledgement was left out of the branch. */
    Optional<Delivery> completed(Xid xid) {
        return Optional.ofNullable(unacknowledged.remove(BranchId.of(xid)));
    }

    private static boolean take(AtomicInteger requested) {
        return requested.getAndUpdate(count -> Math.max(0, count - 1)) > 0;
    }
}
