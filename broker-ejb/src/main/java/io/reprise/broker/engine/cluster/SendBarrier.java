package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.topic.TopicName;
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
     * Like {@link #awaitForRead}, for a receive that has found nothing.
     *
     * @param topics those of the sends that the loop may hold
     * @param clientName the receiver's, if its sends can return before the broker has answered them; otherwise empty
     */
    boolean awaitForReceive(long startNanos, Predicate<TopicName> topics, PollLoop loop, String clientName);

    void awaitForStatistics(long startNanos);
}
