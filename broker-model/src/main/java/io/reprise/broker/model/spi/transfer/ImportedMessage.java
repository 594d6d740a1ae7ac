package io.reprise.broker.model.spi.transfer;

import io.reprise.broker.model.message.Message;
import java.util.Optional;

/**
 * A message that has waited in another broker.
 *
 * @param expirationMillis in Unix milliseconds; 0 for never
 * @param deadFrom the endpoint to which a retry returns it, if it is a dead letter
 * @param expired whether a dead letter is one because it expired
 */
public record ImportedMessage(Message message, long expirationMillis, Optional<EndpointKey> deadFrom, boolean expired) {
    public ImportedMessage withMessage(Message changed) {
        return new ImportedMessage(changed, expirationMillis, deadFrom, expired);
    }
}
