package io.reprise.broker.it.junit.driver;

import io.reprise.broker.model.delivery.DeathReason;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message that matched a filter, and what became of it on each endpoint.
 *
 * @param identity the same in each observation of this message
 * @param uncheckedBody null unless the test must still compare the body with the filter
 */
public record ObservedMessage(String identity, @Nullable Body uncheckedBody, List<Arrival> arrivals)
        implements Serializable {

    /**
     * @param deadLetter whether the message came to this endpoint as a dead letter
     * @param reason null unless the message was dead-lettered
     * @param exceptionClasses the last exception of a dead-lettered message, and its causes
     */
    public record Arrival(
            boolean deadLetter,
            int attempts,
            boolean queued,
            boolean consumed,
            @Nullable DeathReason reason,
            List<String> exceptionClasses)
            implements Serializable {}
}
