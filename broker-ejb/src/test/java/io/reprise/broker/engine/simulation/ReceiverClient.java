package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.QuietHandler;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.Queue;

/** A client to which a {@link CreditReceiver} pushes messages. */
abstract class ReceiverClient extends Client implements QuietHandler {
    ReceiverClient(int slot, Binding binding) {
        super(slot, binding);
    }

    ReceiverClient(int slot, Binding binding, Queue<Runnable> tasks) {
        super(slot, binding, tasks);
    }

    abstract CreditReceiver receiver();

    @Override
    void addCredit(int messages) {
        super.addCredit(messages);
        receiver().addCredit(messages);
    }

    @Override
    void revokeCredit() {
        super.revokeCredit();
        receiver().revokeCredit();
    }

    final void received(Delivery delivery) {
        Violation.check(credit > 0, "delivery without credit", "%s", this);
        credit--;
        arrived(delivery);
    }

    /** Releases a delivery that must not be presented, and asks for another. */
    final void releaseAndRequestAnother(Delivery delivery) {
        receiver().settle(delivery.token(), Outcome.RELEASE);
        receiver().addCredit(1);
    }

    @Override
    PendingOutcome settle(Delivery delivery, Outcome outcome) {
        return receiver().settle(delivery.token(), outcome);
    }

    @Override
    void close() {
        receiver().close();
    }
}
