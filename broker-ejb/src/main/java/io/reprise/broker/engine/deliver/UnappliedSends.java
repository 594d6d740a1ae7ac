package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The non-persistent sends that may have returned to their senders, but that the committer has not applied yet. Whatever begins after such
 * a send must see its message, so a reader waits for those that concern it [LOG.md L5]. The sends are
 * bounded by the intake and one entry. Thread-safe; the committer must not wait.
 */
public final class UnappliedSends {
    private final Queue<Send> sends = new ConcurrentLinkedQueue<>();
    private final AtomicInteger prioritized = new AtomicInteger();
    private final SendHold<Send> hold = new SendHold<>(System::nanoTime);
    private final long readWaitNanos;
    private final long statisticsWaitNanos;
    private final LongSupplier stalledNanos;

    /** @param stalledNanos how long the current commit has been running; {@link Long#MAX_VALUE} if the database is known to be unavailable */
    public UnappliedSends(Duration readWait, Duration statisticsWait, LongSupplier stalledNanos) {
        this.readWaitNanos = readWait.toNanos();
        this.statisticsWaitNanos = statisticsWait.toNanos();
        this.stalledNanos = stalledNanos;
    }

    /** One send, from before it is queued until it has been applied or has failed. */
    public final class Send {
        private final Message message;
        private final String clientName;
        private final long submittedNanos = System.nanoTime();
        private final long senderThreadId = Thread.currentThread().getId();
        private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
        private volatile long[] endpointIds;
        private volatile long answeredNanos = submittedNanos;

        /** The loops that hold it, and so do not wait for it. */
        private volatile List<PollLoop> holders = List.of();

        private Send(Message message, String clientName, long[] endpointIds) {
            this.message = message;
            this.clientName = clientName;
            this.endpointIds = endpointIds;
        }

        /** If so, answer its sender only after {@link #released}. */
        public boolean isHeld() {
            return !holders.isEmpty() && holders.stream().anyMatch(loop -> loop.delays(clientName));
        }

        /** Call it once a held send has been admitted. The result completes on a thread that must not block. */
        public CompletableFuture<Boolean> released() {
            CompletableFuture<Boolean> due = finished.copy();
            hold.afterLongestDelay(() -> {
                answeredNanos = System.nanoTime();
                holders = List.of();
                due.complete(true);
            });
            return due;
        }

        /** Replaces the forecast of a send that had to wait for the committer. Call it before the sender is answered. */
        public void admitted(List<Placement> placements) {
            endpointIds = placements.stream().mapToLong(Placement::endpointId).toArray();
            answeredNanos = System.nanoTime();
        }

        /** Call it once. */
        public void finish() {
            sends.remove(this);
            if (message.priority() != Message.DEFAULT_PRIORITY) {
                prioritized.decrementAndGet();
            }
            finished.complete(true);
        }

        Message message() {
            return message;
        }

        boolean isOfCallingThread() {
            return senderThreadId == Thread.currentThread().getId();
        }

        private boolean isOn(Predicate<TopicName> topics) {
            return !message.topic().isQueueTopic() && topics.test(message.topic());
        }

        boolean goesTo(long endpointId) {
            for (long id : endpointIds) {
                if (id == endpointId) {
                    return true;
                }
            }
            return false;
        }

        /** Returns whether the send has finished. */
        boolean await() {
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

    /** Registers a send that is about to be queued, with the endpoints to which it is expected to go. */
    public Send add(Message message, String clientName, long[] endpointIds) {
        Send send = new Send(message, clientName, endpointIds);
        send.holders = hold.holders(send);
        if (message.priority() != Message.DEFAULT_PRIORITY) {
            prioritized.incrementAndGet();
        }
        sends.add(send);
        return send;
    }

    public boolean isEmpty() {
        return sends.isEmpty();
    }

    /** Whether any has another priority than the default. */
    boolean hasPriorities() {
        return prioritized.get() > 0;
    }

    /** Returns the matching sends that began before a moment, oldest first. */
    List<Send> before(long startNanos, Predicate<Send> filter) {
        List<Send> found = new ArrayList<>(0);
        for (Send send : sends) {
            if (send.submittedNanos - startNanos <= 0 && filter.test(send)) {
                found.add(send);
            }
        }
        return found;
    }

    /** Waits before a read of the replay log. */
    public void awaitAll() {
        await(ReadStart.nanos(), send -> true, readWaitNanos);
    }

    /** Waits before a read of snapshots or recent messages. */
    public void awaitTopics(long startNanos, Predicate<TopicName> topics) {
        await(startNanos, send -> send.isOn(topics), readWaitNanos);
    }

    /** Waits before a live subscriber's receive looks again. */
    public void awaitTopics(long startNanos, Predicate<TopicName> topics, PollLoop loop, String clientName) {
        awaitForReceive(startNanos, send -> send.isOn(topics), loop, clientName);
    }

    /**
     * Waits before a receive looks again.
     *
     * @param filter also runs on senders' threads
     * @param clientName the receiver's, if its sends can return before the broker has answered them; otherwise empty. A hold cannot stop
     *     those, so the receiver must wait for them. They are held only if they go on while it waits
     */
    void awaitForReceive(long startNanos, Predicate<Send> filter, PollLoop loop, String clientName) {
        List<Send> earlier = before(startNanos, send -> !send.holders.contains(loop) && filter.test(send));
        if (earlier.isEmpty()) {
            return;
        }
        earlier.forEach(Send::await);
        Predicate<Send> isOwn = send -> !clientName.isEmpty() && send.clientName.equals(clientName);
        boolean holdsOwn = !clientName.isEmpty()
                && sends.stream()
                        .anyMatch(
                                send -> send.submittedNanos - startNanos > 0 && isOwn.test(send) && filter.test(send));
        long latencyNanos = System.nanoTime() - earlier.get(0).submittedNanos;
        loop.waited(hold.of(loop, holdsOwn ? filter : isOwn.negate().and(filter), latencyNanos), clientName);
    }

    public void awaitForStatistics() {
        await(ReadStart.nanos(), send -> true, statisticsWaitNanos);
    }

    public void awaitForStatistics(long endpointId) {
        await(ReadStart.nanos(), send -> send.goesTo(endpointId), statisticsWaitNanos);
    }

    /** Goes on after a send that takes too long, because one that waits for room may be older than those that were answered. */
    private void await(long startNanos, Predicate<Send> filter, long limitNanos) {
        before(startNanos, filter).forEach(send -> send.await(limitNanos));
    }
}
