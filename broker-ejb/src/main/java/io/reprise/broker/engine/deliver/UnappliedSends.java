package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The non-persistent sends that may have returned to their senders, but that the committer has not applied yet. Whatever begins after such
 * a send must see its message, so a reader waits for those that concern it [LOG.md L5]. The sends are
 * bounded by the intake, one entry, and the queues of connections and links. Thread-safe; the committer must not wait.
 */
public final class UnappliedSends {
    private final ReturnedSends<Send> sends;
    private final SendBacks sendBacks;
    private final AtomicInteger prioritized = new AtomicInteger();

    /** The sends that are still to be submitted, by the identity of their messages. */
    private final Map<Message, Send> expected = Collections.synchronizedMap(new IdentityHashMap<>());

    private final PollWait pollWait;
    private final long readWaitNanos;
    private final long statisticsWaitNanos;
    private final LongSupplier stalledNanos;

    /** @param stalledNanos how long the current commit has been running; {@link Long#MAX_VALUE} if the database is known to be unavailable */
    public UnappliedSends(EngineSettings settings, LongSupplier stalledNanos) {
        this.sends = new ReturnedSends<>(settings.pollWait());
        this.sendBacks = new SendBacks(settings.pollWait());
        this.pollWait = settings.pollWait();
        this.readWaitNanos = settings.sendWait().toNanos();
        this.statisticsWaitNanos = settings.statisticsWait().toNanos();
        this.stalledNanos = stalledNanos;
    }

    /** One send, from before it is queued until it has been applied or has failed. */
    public final class Send extends ReturnedSend {
        private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
        private volatile long[] endpointIds;
        private volatile long answeredNanos = nanos();

        private Send(Message message, long[] endpointIds, String clientName, Supplier<SendKind> kind) {
            super(message, clientName, Thread.currentThread().getId(), kind);
            this.endpointIds = endpointIds;
        }

        /** Replaces the forecast of a send that had to wait for the committer. Call it before the sender is answered. */
        public void admitted(List<Placement> placements) {
            endpointIds = placements.stream().mapToLong(Placement::endpointId).toArray();
            answeredNanos = System.nanoTime();
        }

        /** Call it once. */
        public void finish() {
            sends.remove(this);
            if (message().priority() != Message.DEFAULT_PRIORITY) {
                prioritized.decrementAndGet();
            }
            finished.complete(true);
        }

        private boolean isOn(Predicate<TopicName> topics) {
            return !message().topic().isQueueTopic() && topics.test(message().topic());
        }

        boolean goesTo(long endpointId) {
            for (long id : endpointIds) {
                if (id == endpointId) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public boolean await() {
            return await(readWaitNanos);
        }

        /** The limit runs from the answer, or from the start of the commit in progress. Once it has passed, no reader waits. */
        private boolean await(long limitNanos) {
            if (finished.isDone()) {
                return true;
            }
            long leftNanos = limitNanos - Math.max(System.nanoTime() - answeredNanos, stalledNanos.getAsLong());
            return leftNanos > 0 && Uninterruptibly.awaitDone(finished, leftNanos);
        }
    }

    /** Registers a send that is still to be submitted. Run the result afterwards, which ends the send unless {@link #add} has taken it over. */
    public Runnable expect(WorkUnit unit, Message message, long[] endpointIds, ClientCounters client) {
        Message submitted = unit.publishes().get(0);
        Send send = register(message, endpointIds, client, unit.isUnawaited());
        expected.put(submitted, send);
        return () -> {
            if (expected.remove(submitted, send)) {
                send.finish();
            }
        };
    }

    /**
     * Registers a send that is about to be queued, with the endpoints to which it is expected to go. Call it on the sender's thread.
     *
     * @param unit as it was submitted
     * @param message as it will be stored
     */
    public Send add(WorkUnit unit, Message message, long[] endpointIds, ClientCounters client) {
        Send send = message.origin() == null
                ? null
                : expected.remove(unit.publishes().get(0));
        if (send == null) {
            return register(message, endpointIds, client, unit.isUnawaited());
        }
        send.endpointIds = endpointIds;
        send.answeredNanos = System.nanoTime();
        return send;
    }

    /** @param isSentBack whether the sender's node has found it to be {@linkplain SendBacks sent back} */
    private Send register(Message message, long[] endpointIds, ClientCounters client, boolean isSentBack) {
        Send send = new Send(
                message,
                endpointIds,
                client.name(),
                isSentBack ? () -> SendKind.SENT_BACK : sendBacks.classify(client, message, endpointIds));
        if (message.priority() != Message.DEFAULT_PRIORITY) {
            prioritized.incrementAndGet();
        }
        sends.add(send);
        return send;
    }

    SendBacks sendBacks() {
        return sendBacks;
    }

    boolean alwaysWait() {
        return pollWait == PollWait.ALWAYS;
    }

    public boolean isEmpty() {
        return sends.isEmpty();
    }

    boolean concernReceives() {
        return sends.concernReceives();
    }

    /** Whether any has another priority than the default. */
    boolean hasPriorities() {
        return prioritized.get() > 0;
    }

    /** Returns the matching sends that began before a receive and that it may wait for, oldest first. */
    List<Send> beforeReceive(long startNanos, Predicate<Send> filter) {
        return sends.awaitedBefore(startNanos, filter);
    }

    /** The same for a receive that has found nothing. */
    List<Send> beforeReceive(long startNanos, Predicate<Send> filter, PollLoop loop) {
        return sends.awaitedBefore(startNanos, filter, loop);
    }

    /** Waits for the matching sends that began before a moment. */
    private void await(long startNanos, Predicate<Send> filter) {
        await(startNanos, filter, readWaitNanos);
    }

    /** Waits before a read of the replay log. */
    public void awaitAll() {
        await(ReadStart.nanos(), send -> true);
    }

    /** Waits before a read of snapshots or recent messages. */
    public void awaitTopics(long startNanos, Predicate<TopicName> topics) {
        await(startNanos, send -> send.isOn(topics));
    }

    /** See {@link ReturnedSends#awaitForReceive}. */
    public boolean awaitForReceive(long startNanos, Predicate<Send> wanted, PollLoop loop, Poller poller) {
        return sends.awaitForReceive(startNanos, wanted, loop, poller);
    }

    public void awaitForStatistics() {
        await(ReadStart.nanos(), send -> true, statisticsWaitNanos);
    }

    public void awaitForStatistics(long endpointId) {
        await(ReadStart.nanos(), send -> send.goesTo(endpointId), statisticsWaitNanos);
    }

    /** Goes on after a send that takes too long, because one that waits for room may be older than those that were answered. */
    private void await(long startNanos, Predicate<Send> filter, long limitNanos) {
        sends.before(startNanos, filter).forEach(send -> send.await(limitNanos));
    }
}
