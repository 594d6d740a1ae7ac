package io.reprise.broker.engine.cluster;

import io.reprise.broker.engine.deliver.Poller;
import io.reprise.broker.engine.deliver.ReturnedSend;
import io.reprise.broker.engine.deliver.SendBacks;
import io.reprise.broker.model.spi.consumer.PollLoop;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a reader on a node that does not own the VPN wait for the non-persistent sends that this node has seen admitted [LOG.md L5]. The
 * waits return at once if there are none. Each takes the time at which its reader began, in {@link System#nanoTime}. Thread-safe.
 */
public interface SendBarrier {
    static SendBarrier of(Link link) {
        return link.handler(SendBarrier.class);
    }

    /**
     * Returns the matching sends that a receive could miss, oldest first.
     *
     * @param latestMessageId that of the message which its consumer got last
     */
    List<? extends ReturnedSend> unseen(
            long startNanos, @Nullable String latestMessageId, Predicate<ReturnedSend> wanted);

    /** Waits before a live subscriber's receive that has found nothing looks again. Returns false if it must end its loop instead. */
    boolean awaitForReceive(long startNanos, Predicate<ReturnedSend> wanted, PollLoop loop, Poller poller);

    /** Returns how long the owner may make a receive wait for this node's sends; zero if there were none lately. */
    Duration waitAtOwner();

    void awaitForStatistics(long startNanos);

    /** For this node's threads, which the owner cannot tell apart. */
    SendBacks sendBacks();
}
