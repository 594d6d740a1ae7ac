package io.reprise.broker.ra.inbound.outcome;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.delivery.DeliveryFailure.Cause;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.ra.jms.ExceptionChains;
import jakarta.resource.ResourceException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;

/** Describes why a delivery has failed: the bean's own exception without the container's wrappers, or the broker's refusal. */
public final class BeanFailures {
    private static final Logger LOG = SafeLogger.of(BeanFailures.class);

    private static final List<String> BEAN_WRAPPERS = List.of("jakarta.ejb.");
    private static final List<String> COMMIT_WRAPPERS =
            List.of("jakarta.resource.", "jakarta.transaction.", "javax.transaction.xa.", "org.jboss.jca.");

    private BeanFailures() {}

    public static DeliveryFailure describe(Throwable thrown) {
        List<Throwable> chain = ExceptionChains.of(thrown);
        Throwable last = chain.get(chain.size() - 1);
        // Only afterDelivery can throw this checked exception.
        List<String> wrappers = thrown instanceof ResourceException ? COMMIT_WRAPPERS : BEAN_WRAPPERS;
        return ExceptionChains.describe(chain.stream()
                .dropWhile(each -> each != last
                        && wrappers.stream().anyMatch(each.getClass().getName()::startsWith))
                .toList());
    }

    /** Returns a batch's failure without the texts that may quote one of its messages, which an erasure of that message would miss. */
    public static DeliveryFailure forBatch(DeliveryFailure failure) {
        return ExceptionChains.toFailure(failure.chain().stream()
                .map(each -> new Cause(
                        each.exceptionClass(),
                        each.exceptionClass().equals(RollbackCause.EXCEPTION_CLASS) ? each.message() : "",
                        ""))
                .toList());
    }

    /** Fails deliveries whose acknowledgement is not known to be stored. That has no effect if it is. */
    public static void failUnacknowledged(CreditReceiver receiver, List<Delivery> deliveries, BrokerException cause) {
        String subject = deliveries.size() == 1
                ? "message " + deliveries.get(0).msgId() + " was"
                : deliveries.size() + " messages were";
        LOG.log(Level.WARNING, subject + " not acknowledged and will be redelivered: " + cause.getMessage());
        DeliveryFailure failure = describe(cause);
        for (Delivery delivery : deliveries) {
            delivery.recordFailure(failure);
            receiver.settle(delivery.token(), Outcome.FAIL);
        }
    }
}
