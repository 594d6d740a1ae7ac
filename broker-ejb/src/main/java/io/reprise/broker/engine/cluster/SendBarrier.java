package io.reprise.broker.engine.cluster;

import io.reprise.broker.engine.deliver.Poller;
import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.function.Predicate;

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

    /**
     * Waits before a live subscriber's receive that has found nothing looks again. Returns false if it must end its loop instead.
     *
     * @param awaitSignals waits until the owner has signalled what it has applied
     */
    boolean awaitForReceive(
            long startNanos, Predicate<TopicName> topics, PollLoop loop, Poller poller, Runnable awaitSignals);

    /** Returns how long the owner may make a receive wait for this node's sends; zero if there were none lately. */
    Duration waitAtOwner();

    void awaitForStatistics(long startNanos);
}
