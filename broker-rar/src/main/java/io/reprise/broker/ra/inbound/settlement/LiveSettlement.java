package io.reprise.broker.ra.inbound.settlement;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.inbound.outcome.BeanFailures;
import io.reprise.broker.ra.inbound.outcome.DeliveryAttempt;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import io.reprise.broker.ra.live.FailedChanges;
import io.reprise.broker.ra.live.LiveDelivery;
import org.jspecify.annotations.Nullable;

/**
 * Settles the deliveries of a live subscriber (a bean on a topic, without a queue). Nothing is acknowledged, and only a mirror's
 * failed changes are repeated (see docs/snapshots.md). A message that the bean has not seen is released.
 */
public record LiveSettlement(CreditReceiver receiver, AdapterExecutor executor) implements Settlement {

    @Override
    public DeliveryOutcome end(Delivery delivery, DeliveryAttempt attempt) {
        Throwable failure = attempt.failure();
        if (delivery instanceof LiveDelivery change && change.mirror() != null) {
            // A rollback leaves the table as wrong as an exception does.
            failure = attempt.cause();
            report(change.mirror(), change, failure);
        }
        if (attempt.wasRefused()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            return DeliveryOutcome.REFUSED;
        }
        return failure == null ? DeliveryOutcome.DONE : DeliveryOutcome.FAILED;
    }

    /** A refusal is reported too, because the flow may close before it delivers the released change. */
    private void report(FailedChanges changes, LiveDelivery change, @Nullable Throwable failure) {
        if (failure == null) {
            changes.applied(change);
        } else {
            changes.failed(change, BeanFailures.describe(failure).rootCause().summary())
                    .ifPresent(delay -> executor.schedule(delay, changes::endDelay));
        }
    }
}
