package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.publish.WorkUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets one of several transacted sessions give up its turn while it waits for the broker's commit. Used by one thread at a time. */
final class TurnHandover implements RunAhead {
    private final SessionTurns.Seat seat;
    private final UnconfirmedLimit limit;
    private final BooleanSupplier mustKeepTurn;
    private UnconfirmedLimit.@Nullable Share share;

    /** @param mustKeepTurn whether the committing transaction still has application code to run, which {@code maxSession} limits too */
    TurnHandover(SessionTurns.Seat seat, UnconfirmedLimit limit, BooleanSupplier mustKeepTurn) {
        this.mustKeepTurn = mustKeepTurn;
        this.seat = seat;
        this.limit = limit;
    }

    /** Never takes the commit over, so JTA's commit returns only after the disk. The engine keeps a group from the other sessions until then. */
    @Override
    public boolean tryCommit(WorkUnit work) {
        if (seat.mayGiveUpTurn()
                && work.acknowledgements().stream().allMatch(RunAhead::mayPass)
                && !mustKeepTurn.getAsBoolean()) {
            share = limit.tryAcquire(work);
            if (share != null) {
                seat.giveUpTurn();
            }
        }
        return false;
    }

    @Override
    public void beforeFailure() {
        limit.suspend();
    }

    @Override
    public void transactionEnded() {
        if (share != null) {
            limit.release(share);
            share = null;
        }
    }
}
