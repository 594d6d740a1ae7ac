package io.reprise.broker.model.live;

import io.reprise.broker.model.message.Message;

/**
 * A message as delivered to a live subscriber (a topic subscriber without a queue). Immutable.
 *
 * @param message the published message; its topic is also called the subject
 * @param guaranteed whether it was published as persistent or non-persistent (QoS GUARANTEED) rather than direct (QoS
 *     STANDARD)
 * @param position the message's position in its subject. A direct message has the position of the preceding guaranteed
 *     message, if known, and a republished message has {@code NONE}
 * @param head the position of the subject's newest guaranteed message at the time of delivery; a retained message may be older
 * @param publishedMillis when the broker accepted the message, in Unix milliseconds
 */
public record LiveMessage(
        Message message, boolean guaranteed, SubjectPosition position, SubjectPosition head, long publishedMillis) {
    /** Returns when it expires, in Unix milliseconds; 0 if never. */
    public long expirationMillis() {
        return Expiry.of(publishedMillis, message.ttlMillis());
    }
}
