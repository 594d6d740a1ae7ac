package io.reprise.broker.model.spi.testing;

import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message that a broker in test mode has seen.
 *
 * @param msgId its id in the VPN; 0 for the publication of a direct message
 * @param published false for the stored copy of a direct message, whose publication has a separate entry
 * @param arrivals one for each time that it was placed on an endpoint
 */
public record JournalEntry(long msgId, Message message, boolean published, List<Arrival> arrivals) {

    public enum Outcome {
        QUEUED,
        CONSUMED,
        DEAD_LETTERED,
        /** It expired or was replaced or deleted, without reaching a dead message queue. */
        REMOVED
    }

    /**
     * What became of a message on one endpoint.
     *
     * @param deadLetter whether it came there as a dead letter
     * @param attempts the deliveries that have ended, whether they failed or succeeded
     * @param reason null unless it was dead-lettered
     * @param failure the consumer's last exception, if it was dead-lettered with one
     */
    public record Arrival(
            EndpointKind kind,
            String endpointName,
            boolean deadLetter,
            int attempts,
            Outcome outcome,
            @Nullable DeathReason reason,
            @Nullable DeliveryFailure failure) {}
}
