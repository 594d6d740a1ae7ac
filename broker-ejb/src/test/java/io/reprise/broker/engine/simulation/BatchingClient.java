package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import java.util.List;

/** Takes batches of up to three messages, one batch at a time, and settles each batch as a whole. */
final class BatchingClient extends PushedClient {
    private static final int BATCH_MESSAGES = 3;

    private boolean requested;

    BatchingClient(int slot, Binding binding) {
        super(slot, binding);
    }

    @Override
    void addCredit(int messages) {
        credit += messages;
    }

    @Override
    void revokeCredit() {
        super.revokeCredit();
        requested = false;
    }

    @Override
    boolean isWaiting() {
        return credit > 0 && unsettledDeliveries.isEmpty();
    }

    @Override
    boolean run() {
        if (isWaiting() && !requested) {
            requested = true;
            receiver().addCredit(1);
        }
        return super.run();
    }

    @Override
    public void onDelivery(Delivery first) {
        if (!receiver().beginBatch(first.token())) {
            releaseAndRequestAnother(first);
            return;
        }
        Delivery next = first;
        for (int size = 1; next != null; size++) {
            received(next);
            next = size < BATCH_MESSAGES && credit > 0 ? receiver().extendBatch(next) : null;
        }
    }

    @Override
    OpenDelivery hold(ExpectedCopy copy, Delivery delivery) {
        OpenDelivery taken = super.hold(copy, delivery);
        unsettledDeliveries.forEach(member -> member.batched = unsettledDeliveries.size() > 1);
        requested = false;
        return taken;
    }

    @Override
    List<OpenDelivery> oldest(int count) {
        return List.copyOf(unsettledDeliveries);
    }
}
