package io.reprise.broker.model.publish;

import java.util.UUID;

/** A thread in a server, or a remote client's session, whose receives see its own non-persistent sends. It is unique in a cluster. */
public record SenderId(long value) {
    /** For a consumer that makes no sends that return before their commit. */
    public static final SenderId NONE = new SenderId(0);

    private static final long THIS_PROCESS = random().value;

    public static SenderId ofCallingThread() {
        return new SenderId(THIS_PROCESS + Thread.currentThread().getId());
    }

    /** Returns an id for a new session. */
    public static SenderId random() {
        return new SenderId(UUID.randomUUID().getLeastSignificantBits());
    }
}
