package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.endpoint.EndpointSettings;

/** Finds the logged messages that an endpoint can never hold, and that therefore fail its replay. Stateless. */
public final class OversizedMessage {
    private OversizedMessage() {}

    /** Returns a sentence that names the message and the limit that it exceeds; empty if it can fit. */
    public static String describe(MessageSlot message, EndpointSettings settings) {
        if (message.sizeBytes() > settings.maxMsgSizeBytes()) {
            return describe(message, "maxMsgSize", settings.maxMsgSizeBytes());
        }
        return !settings.isLastValueQueue() && message.sizeBytes() > settings.maxSpoolBytes()
                ? describe(message, "quota", settings.maxSpoolBytes())
                : "";
    }

    private static String describe(MessageSlot message, String limit, long limitBytes) {
        return "Message " + message.msgId() + " has " + message.sizeBytes() + " bytes, and the endpoint's " + limit
                + " is " + limitBytes + " bytes.";
    }
}
