package io.reprise.broker.engine.deliver;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the non-persistent sends with which a thread or a remote client may be sending a message back to where it received it. No receive waits for those,
 * or the client's loop would never get null [LOG.md L5]. Each client has its entry for as long as its thread or its counters live. Thread-safe.
 */
public final class SendBacks {
    private static final int MAX_SOURCES = 32;

    private final Cache<Thread, ThreadSendBacks> threads =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();
    private final Cache<ClientCounters, RemoteSendBacks> remoteClients =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();
    private final boolean isEnabled;

    public SendBacks(PollWait pollWait) {
        this.isEnabled = pollWait == PollWait.LIMITED;
    }

    /** Records a message that the calling thread has received. */
    public void received(String endpoint, Message message) {
        if (isEnabled) {
            threads.get(Thread.currentThread(), first -> new ThreadSendBacks()).received(endpoint, message.topic());
        }
    }

    RemoteSendBacks of(ClientCounters remoteClient) {
        return remoteClients.get(remoteClient, first -> new RemoteSendBacks());
    }

    /** Records a non-persistent send on the VPN's owner, and on its sender's thread. Returns a condition that holds while the send counts as sent back. */
    BooleanSupplier classify(ClientCounters client, Message message) {
        ThreadSendBacks thread = ofCallingThread();
        if (thread != null) {
            return thread.sendsBack(message.topic()) ? thread.untilNextBurst() : () -> false;
        }
        // Only a remote client's messages have an origin.
        return isEnabled && message.origin() != null && of(client).sendsBack(message.topic())
                ? () -> true
                : () -> false;
    }

    /** Records the calling thread's non-persistent send on another node, and returns whether it is sent back. */
    public boolean sendsBack(TopicName destination) {
        ThreadSendBacks thread = ofCallingThread();
        return thread != null && thread.sendsBack(destination);
    }

    /** Returns a condition that holds while the send that the thread has just {@linkplain #sendsBack sent back} counts as that. */
    public BooleanSupplier untilNextBurst(Thread sender) {
        ThreadSendBacks thread = threads.getIfPresent(sender);
        return thread == null ? () -> true : thread.untilNextBurst();
    }

    /** Whether the calling thread has received, but not lately from this topic. False for a queue. */
    public boolean isNewTopic(TopicName destination) {
        ThreadSendBacks thread = ofCallingThread();
        return thread != null && !destination.isQueueTopic() && !thread.isSource(destination);
    }

    private @Nullable ThreadSendBacks ofCallingThread() {
        return threads.getIfPresent(Thread.currentThread());
    }

    /** Returns a queue's name, or else the topic. */
    static Object sourceOf(TopicName destination) {
        return destination.isQueueTopic() ? destination.queueName() : destination;
    }

    /** Returns a map that keeps the {@link #sourceOf sources} that were used last. */
    static <V> Map<Object, V> newSources() {
        return new LinkedHashMap<>(2, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Object, V> eldest) {
                return size() > MAX_SOURCES;
            }
        };
    }
}
