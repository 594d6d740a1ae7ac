package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.publish.SenderId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Lets a reader on a node that does not own the VPN wait for non-persistent sends [LOG.md L5]. Thread-safe. */
public interface SendBarrier {
    static SendBarrier of(Link link) {
        return link.handler(SendBarrier.class);
    }

    /** Registers a remote client's send that is not on the link yet. See {@link io.reprise.broker.model.spi.VpnSpi#expect}. */
    Runnable expect(SenderId sender);

    /** Completes when the sender's expected sends are on the link, so that a poll cannot overtake them, or after {@link #waitAtOwner}. */
    CompletableFuture<Boolean> whenOnLink(SenderId sender);

    /** Returns how long the owner may make a receive wait. */
    Duration waitAtOwner();

    /** Waits for the sends that this node has seen admitted before a moment, in {@link System#nanoTime}. */
    void awaitForStatistics(long startNanos);
}
