package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.Outcome;

/** Receives from a {@link ConsumerSession} without waiting. */
final class PollingClient extends Client {
    private final ConsumerSession session;

    PollingClient(int slot, Binding binding) {
        super(slot, binding);
        session = binding.flow.openSession();
    }

    @Override
    boolean run() {
        int before = credit;
        while (credit > 0) {
            Delivery next = receiveNow(session);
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
                session.apply(delivery, DeliveryAction.RELEASE);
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
