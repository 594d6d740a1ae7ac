package io.reprise.broker.model.spi.transfer;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Sha256;

/** Names a queue or a topic endpoint. */
public record EndpointKey(EndpointKind kind, String name) {
    /** The name prefix of the queues on which new messages wait during a {@linkplain Transfers#hold hold}. */
    public static final String STAGING_PREFIX = "#HOLD/";

    private static final int MAX_PLAIN_CHARACTERS = 180;
    private static final int HASH_BYTES = 16;

    public boolean isQueue() {
        return kind == EndpointKind.QUEUE;
    }

    /** Returns the name of the queue for this endpoint's staged messages. */
    public String stagingQueue() {
        return STAGING_PREFIX
                + (isQueue() ? "queue/" : "subscription/")
                + (name.length() > MAX_PLAIN_CHARACTERS ? Sha256.hex(name, HASH_BYTES) : name);
    }

    @Override
    public String toString() {
        return (isQueue() ? "queue '" : "subscription '") + name + "'";
    }
}
