package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The order of one thread's receives and non-persistent sends, for {@link SendBacks}. Its <em>sources</em> are the queues and topics from which it has
 * received since it last sent to one of them. Between two receives, one send to a source is sent back. Two or more are a <em>burst</em>, and are all
 * awaited. Sends to other destinations do not count. Used by that thread, except for {@link #untilNextBurst}.
 */
final class ThreadSendBacks {
    private static final System.Logger LOG = SafeLogger.of(ThreadSendBacks.class);

    /** A loop that sends back whole batches makes the same calls as a program that sends bursts and drains them. It ends after so many. */
    private static final int MAX_BURSTS = 1_000;

    private final Map<Object, Boolean> sources = SendBacks.newSources();
    private final AtomicLong awaitedBursts = new AtomicLong();
    private long sendsSinceReceive;
    private int bursts;

    void received(String endpoint, TopicName topic) {
        if (sendsSinceReceive > 0) {
            sendsSinceReceive = 0;
            sources.clear();
            bursts %= MAX_BURSTS;
        }
        sources.put(endpoint, true);
        sources.put(SendBacks.sourceOf(topic), true);
    }

    boolean isSource(TopicName destination) {
        return sources.containsKey(SendBacks.sourceOf(destination));
    }

    /** Records a send, and returns whether it is sent back. */
    boolean sendsBack(TopicName destination) {
        if (!isSource(destination)) {
            return false;
        }
        if (++sendsSinceReceive == 2) {
            beginBurst(destination);
        }
        return sendsSinceReceive == 1 || bursts == MAX_BURSTS;
    }

    /** Returns a condition that holds until the thread's next burst. Any thread may call both. */
    BooleanSupplier untilNextBurst() {
        long before = awaitedBursts.get();
        return () -> awaitedBursts.get() == before;
    }

    private void beginBurst(TopicName destination) {
        if (++bursts < MAX_BURSTS) {
            awaitedBursts.incrementAndGet();
            return;
        }
        LOG.log(
                RepeatedFailures.level(System.Logger.Level.INFO, "bursts that may be sent back"),
                "A thread has sent several non-persistent messages to where it receives from, " + MAX_BURSTS
                        + " times, and last to '" + SendBacks.sourceOf(destination) + "'. It may be a loop that "
                        + "sends its messages back, so polls do not wait for them this time. "
                        + "See reprise.engine.pollWait.");
    }
}
