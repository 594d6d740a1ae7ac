package io.reprise.broker.ra.jms;

import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchParticipant;

/** Puts the work of one XA session into the branch that its XAResource has started. Thread-safe. */
final class SessionParticipant implements BranchParticipant {
    private final BranchSeat seat = new BranchSeat();

    BranchSeat seat() {
        return seat;
    }

    @Override
    public void join(Branch branch) {
        seat.join(branch.unit());
    }

    @Override
    public void leave() {
        seat.leave();
    }

    @Override
    public void settled(Branch branch) {
        seat.settled(branch.unit());
    }

    @Override
    public void returned(Branch branch) {
        seat.returned(branch.unit());
    }
}
