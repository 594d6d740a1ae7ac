package io.reprise.broker.model.spi;

import io.reprise.broker.model.message.Message;

/**
 * A message as selectors see it.
 *
 * @param arrivalMillis when the broker received it, in Unix milliseconds; 0 if that is unknown
 */
public record ArrivedMessage(Message message, long arrivalMillis) {
    /** Returns the sender's timestamp, or the time of arrival if the sender gave none; 0 if neither is known. */
    public long timestampMillis() {
        return message.senderTimestampMillis() == 0 ? arrivalMillis : message.senderTimestampMillis();
    }
}
