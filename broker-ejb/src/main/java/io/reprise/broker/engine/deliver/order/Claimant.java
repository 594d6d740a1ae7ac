package io.reprise.broker.engine.deliver.order;

/** A session that takes (claims) messages, as far as their order depends on it. Compared by identity. */
public interface Claimant {
    Flow flow();

    boolean isEnded();

    /** The consumer to which a session belongs. Compared by identity. */
    interface Flow {
        /** Whether its sessions may process messages at the same time. */
        boolean isConcurrent();
    }
}
