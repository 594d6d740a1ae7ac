package io.reprise.broker.ra.inbound.settlement;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.ra.inbound.ahead.CommitTimes;
import io.reprise.broker.ra.inbound.ahead.RunAhead;
import io.reprise.broker.ra.inbound.outcome.BeanFailures;
import io.reprise.broker.ra.inbound.outcome.DeliveryAttempt;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import io.reprise.broker.ra.xa.VpnAccess;

/** Without a transaction, acknowledges each message, or fails it if the listener throws. */
public record AutoSettlement(CreditReceiver receiver, VpnAccess access, RunAhead runAhead) implements Settlement {
    @Override
    public DeliveryOutcome end(Delivery delivery, DeliveryAttempt attempt) {
        if (attempt.wasRefused()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            return DeliveryOutcome.REFUSED;
        }
        if (attempt.failure() != null) {
            runAhead.beforeFailure();
            return attempt.settleFailure(receiver, delivery);
        }
        WorkUnit work = WorkUnit.acknowledging(delivery);
        runAhead.timer().start(CommitTimes.Kind.ACKNOWLEDGES);
        return runAhead.background().takeOver(work) ? DeliveryOutcome.DONE : commit(work);
    }

    private DeliveryOutcome commit(WorkUnit work) {
        if (!runAhead.order().awaitPredecessors()) {
            runAhead.order().repeat(work.acknowledgements());
            return DeliveryOutcome.BATCH_FAILED;
        }
        try {
            access.vpn().commit(work).orThrow();
            return DeliveryOutcome.DONE;
        } catch (BrokerException e) {
            BeanFailures.failUnacknowledged(receiver, work.acknowledgements(), e);
            return DeliveryOutcome.FAILED;
        }
    }
}
