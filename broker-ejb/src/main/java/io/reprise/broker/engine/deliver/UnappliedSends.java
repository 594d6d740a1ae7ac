package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.work.Uninterruptibly;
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
    private final SendWatch<Send> watch = new SendWatch<>();
    private final PollBudgets<Send> budgets = new PollBudgets<>();
    private final boolean pollsAlwaysWait;
    private final long readWaitNanos;
    private final long statisticsWaitNanos;
    private final LongSupplier stalledNanos;

    /** @param stalledNanos how long the current commit has been running; {@link Long#MAX_VALUE} if the database is known to be unavailable */
    public UnappliedSends(EngineSettings settings, LongSupplier stalledNanos) {
        this.pollsAlwaysWait = settings.pollsAlwaysWait();
        this.readWaitNanos = settings.sendWait().toNanos();
        this.statisticsWaitNanos = settings.statisticsWait().toNanos();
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

        private Send(Message message, long[] endpointIds, String clientName) {
            this.clientName = clientName;
            this.message = message;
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
            if (message.priority() != Message.DEFAULT_PRIORITY) {
                prioritized.decrementAndGet();
            }
            finished.complete(true);
        }

        Message message() {
            return message;
        }

        boolean isOfThread(Poller poller) {
            return poller.client() instanceof Thread thread && thread.getId() == senderThreadId;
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
    public Send add(Message message, long[] endpointIds, String clientName) {
        Send send = new Send(message, endpointIds, clientName);
        if (message.priority() != Message.DEFAULT_PRIORITY) {
            prioritized.incrementAndGet();
        }
        sends.add(send);
        watch.sent(send);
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

    /** Waits for the matching sends that began before a moment. */
    void await(long startNanos, Predicate<Send> filter) {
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

    /** Like {@link #awaitForReceive}, for a live subscriber. */
    public boolean awaitTopics(long startNanos, Predicate<TopicName> topics, PollLoop loop, Poller poller) {
        return awaitForReceive(startNanos, send -> send.isOn(topics), loop, poller);
    }

    /**
     * Waits before a receive looks again. Returns false if the receive must end its loop instead.
     *
     * @param filter also runs on senders' threads
     */
    boolean awaitForReceive(long startNanos, Predicate<Send> filter, PollLoop loop, Poller poller) {
        List<Send> earlier = before(startNanos, filter);
        if (pollsAlwaysWait || sends.isEmpty() || earlier.stream().anyMatch(send -> send.isOfThread(poller))) {
            earlier.forEach(Send::await);
            return true;
        }
        boolean isOfConnection = !poller.connectionName().isEmpty()
                && earlier.stream().anyMatch(send -> send.clientName.equals(poller.connectionName()));
        PollBudgets<Send>.Wait wait = budgets.polled(poller, loop, filter, isOfConnection);
        if (earlier.isEmpty() || !wait.isAllowed()) {
            return true;
        }
        boolean goesOn = goesOn(startNanos, earlier, filter, loop);
        if (!goesOn) {
            earlier.forEach(Send::await);
        }
        wait.end(sends.stream()
                .filter(send -> send.submittedNanos - startNanos > 0)
                .limit(SendWatch.MAX_RECORDED)
                .toList());
        return !goesOn;
    }

    private boolean goesOn(long startNanos, List<Send> earlier, Predicate<Send> filter, PollLoop loop) {
        long oldestNanos = earlier.get(0).submittedNanos;
        if (!loop.looks(startNanos, oldestNanos, earlier.get(earlier.size() - 1).submittedNanos, earlier.size())) {
            return false;
        }
        Predicate<Send> isLater = send -> send.submittedNanos - startNanos > 0 && filter.test(send);
        return sends.stream().anyMatch(isLater)
                || watch.goesOn(
                        loop, oldestNanos, isLater, () -> earlier.stream().allMatch(Send::await));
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
