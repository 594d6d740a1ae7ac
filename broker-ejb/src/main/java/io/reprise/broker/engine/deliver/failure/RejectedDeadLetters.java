package io.reprise.broker.engine.deliver.failure;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;

/**
 * A dead message queue that names no further one has nowhere to move a message. A bean may have its
 * {@code rejectExceptions} from a system property, without its author having asked for that. What it rejects there is therefore held [ADR 22].
 */
public final class RejectedDeadLetters {
    private RejectedDeadLetters() {}

    /** Whether a bean's rejection leaves the message on its endpoint. */
    public static boolean keeps(EndpointConfig endpoint, MessageSlot message) {
        return endpoint.settings().deadMsgQueue().isEmpty()
                && (message.deadLetter() != null || endpoint.isDefaultDeadMessageQueue());
    }
}
