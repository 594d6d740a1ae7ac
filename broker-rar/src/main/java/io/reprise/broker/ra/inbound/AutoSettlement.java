package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.ra.xa.VpnAccess;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;

/** Without a transaction, acknowledges each message, or fails it if the listener throws. */
record AutoSettlement(CreditReceiver receiver, VpnAccess access, RunAhead runAhead) implements Settlement {
    private static final Logger LOG = SafeLogger.of(AutoSettlement.class);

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
        return runAhead.tryCommit(work) ? DeliveryOutcome.DONE : commit(work);
    }

    private DeliveryOutcome commit(WorkUnit work) {
        if (!runAhead.awaitPredecessors()) {
            runAhead.repeat(work.acknowledgements());
            return DeliveryOutcome.BATCH_FAILED;
        }
        try {
            access.vpn().commit(work).orThrow();
            return DeliveryOutcome.DONE;
        } catch (BrokerException e) {
            failUnacknowledged(receiver, work.acknowledgements(), e);
            return DeliveryOutcome.FAILED;
        }
    }

    /** Fails deliveries whose acknowledgement is not known to be stored. That has no effect if it is. */
    static void failUnacknowledged(CreditReceiver receiver, List<Delivery> deliveries, BrokerException cause) {
        String subject = deliveries.size() == 1
                ? "message " + deliveries.get(0).msgId() + " was"
                : deliveries.size() + " messages were";
        LOG.log(Level.WARNING, subject + " not acknowledged and will be redelivered: " + cause.getMessage());
        DeliveryFailure failure = BeanFailures.describe(cause);
        for (Delivery delivery : deliveries) {
            delivery.recordFailure(failure);
            receiver.settle(delivery.token(), Outcome.FAIL);
        }
    }
}
