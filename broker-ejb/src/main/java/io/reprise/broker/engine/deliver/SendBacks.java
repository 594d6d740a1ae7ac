package io.reprise.broker.engine.deliver;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the non-persistent sends with which a thread or a remote client may be sending a message back to where it received it. No receive waits for those,
 * or the client's loop would never get null [LOG.md L5]. Each client has its entry for as long as its thread or its counters live. Thread-safe.
 */
public final class SendBacks {
    /** A loop that sends back whole batches makes the same calls as a program that sends bursts and drains them. It ends after so many. */
    static final int MAX_BATCHES = 1_000;

    /** For how many batches in a row no receive then waits, because one may be stored before the loop's next poll. */
    static final int MAX_UNAWAITED_BATCHES = 10;

    private static final System.Logger LOG = SafeLogger.of(SendBacks.class);
    private static final int MAX_SOURCES = 32;

    private final Cache<Thread, ThreadSendBacks> threads =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();
    private final Cache<ClientCounters, RemoteSendBacks> remoteClients =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();
    private final boolean isEnabled;

    public SendBacks(PollWait pollWait) {
        this.isEnabled = pollWait == PollWait.LIMITED;
    }

    /** Records the result of the calling thread's receive. */
    public void received(String endpoint, @Nullable Delivery taken) {
        if (!isEnabled) {
            return;
        }
        if (taken == null) {
            ofCallingThread().gotNull(endpoint);
        } else {
            ofCallingThread().received(endpoint, taken.message().topic());
        }
    }

    RemoteSendBacks of(ClientCounters remoteClient) {
        return remoteClients.get(remoteClient, first -> new RemoteSendBacks());
    }

    /** Reports that receives have stopped waiting after {@link #MAX_BATCHES}. */
    static void reportLoop(TopicName destination) {
        LOG.log(
                RepeatedFailures.level(System.Logger.Level.INFO, "batches that may be sent back"),
                "Receives and several non-persistent sends have alternated " + MAX_BATCHES + " times, last on '"
                        + sourceOf(destination) + "'. That may be a loop that sends its messages back, "
                        + "so the next polls do not wait for them. See reprise.engine.pollWait.");
    }

    /** Records a non-persistent send on the VPN's owner, and on its sender's thread. Its kind may change until it is stored. */
    Supplier<SendKind> classify(ClientCounters client, Message message, long[] endpointIds) {
        if (!isEnabled) {
            return () -> SendKind.ORDINARY;
        }
        if (isOfCallingThread(message)) {
            return ofCallingThread().sent(message.topic());
        }
        return of(client).sendsBack(message.topic(), endpointIds) ? () -> SendKind.SENT_BACK : () -> SendKind.ORDINARY;
    }

    /** The same on another node, which leaves the sends of remote clients to the owner. */
    public Supplier<SendKind> classifyIfOfThread(Message message) {
        return isEnabled && isOfCallingThread(message)
                ? ofCallingThread().sent(message.topic())
                : () -> SendKind.ORDINARY;
    }

    /** Whether the calling thread has received from this endpoint, but not from this topic. False for a queue. */
    public boolean isNewTopic(String endpoint, TopicName destination) {
        ThreadSendBacks thread = threads.getIfPresent(Thread.currentThread());
        return thread != null
                && !destination.isQueueTopic()
                && thread.isSource(endpoint)
                && !thread.isSource(destination);
    }

    /** Only a remote client's messages have an origin, also when a thread has received one and sends it on. */
    private boolean isOfCallingThread(Message message) {
        return message.origin() == null || threads.getIfPresent(Thread.currentThread()) != null;
    }

    private ThreadSendBacks ofCallingThread() {
        return threads.get(Thread.currentThread(), first -> new ThreadSendBacks());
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
