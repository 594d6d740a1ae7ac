package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;

/** Receives from a {@link DeliverySession} without waiting. */
final class PollingClient extends Client {
    private final DeliverySession session;

    PollingClient(int slot, Binding binding) {
        super(slot, binding);
        session = binding.flow.openSession();
    }

    @Override
    boolean run() {
        int before = credit;
        while (credit > 0) {
            Delivery next = session.receiveNow();
            if (next == null) {
                break;
            }
            credit--;
            arrived(next);
        }
        return credit < before;
    }

    @Override
    PendingOutcome settle(Delivery delivery, Outcome outcome) {
        return switch (outcome) {
            case ACCEPT -> binding.vpn.submit(acknowledging(delivery));
            case FAIL -> binding.vpn.fail(delivery);
            case REJECT -> binding.vpn.reject(delivery);
            case RELEASE -> {
                session.giveBack(delivery);
                yield PendingOutcome.done();
            }
        };
    }

    /** Every other acknowledgement is left to the broker to defer. */
    private static WorkUnit acknowledging(Delivery delivery) {
        WorkUnit unit = WorkUnit.acknowledging(delivery);
        return delivery.msgId() % 2 == 0 ? unit.unawaited() : unit;
    }

    @Override
    void close() {
        session.close();
    }
}
