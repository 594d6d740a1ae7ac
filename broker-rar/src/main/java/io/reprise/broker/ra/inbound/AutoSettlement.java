package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.ra.xa.VpnAccess;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Without a transaction, durably acknowledges each message, or fails it if the listener throws. */
record AutoSettlement(CreditReceiver receiver, VpnAccess access) implements Settlement {
    private static final Logger LOG = SafeLogger.of(AutoSettlement.class);

    @Override
    public DeliveryOutcome end(Delivery delivery, DeliveryAttempt attempt) {
        if (attempt.wasRefused()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            return DeliveryOutcome.REFUSED;
        }
        if (attempt.failure() == null && tryAcknowledge(delivery)) {
            return DeliveryOutcome.DONE;
        }
        return attempt.settleFailure(receiver, delivery);
    }

    private boolean tryAcknowledge(Delivery delivery) {
        try {
            access.vpn().commit(WorkUnit.acknowledging(delivery)).orThrow();
            return true;
        } catch (BrokerException e) {
            LOG.log(
                    Level.WARNING,
                    "message " + delivery.msgId() + " was not acknowledged and will be redelivered: " + e.getMessage());
            delivery.recordFailure(BeanFailures.describe(e));
            return false;
        }
    }
}
