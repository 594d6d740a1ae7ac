package io.reprise.broker.engine.cluster;

/**
 * Lets a reader on a node that does not own the VPN wait for the non-persistent sends that this node has seen admitted [LOG.md L5]. The
 * waits return at once if there are none. Thread-safe.
 */
public interface SendBarrier {
    static SendBarrier of(Link link) {
        return link.handler(SendBarrier.class);
    }

    /**
     * @param startNanos when the reader began, in {@link System#nanoTime}
     * @return whether the owner may have applied such a send since then, so that an empty read must be repeated
     */
    boolean awaitForRead(long startNanos);

    /** Call it if the repeated read of a receive has found a message; see {@link io.reprise.broker.engine.deliver.SendHold}. */
    void holdSenders();

    void awaitForStatistics(long startNanos);
}
