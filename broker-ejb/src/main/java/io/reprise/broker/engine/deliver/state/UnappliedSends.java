package io.reprise.broker.engine.deliver.state;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.SenderId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The non-persistent sends that may have returned to their senders, but that the committer has not applied yet. Whatever begins after such
 * a send must see its message, so a reader waits for those that concern it [LOG.md L5]. The sends are
 * bounded by the intake, one entry, and the queues of connections and links. Thread-safe; the committer must not wait.
 */
public final class UnappliedSends {
    private final Queue<Send> sends = new ConcurrentLinkedQueue<>();
    private final AtomicInteger prioritized = new AtomicInteger();

    /** The sends that are still to be submitted, by the identity of their messages. */
    private final Map<Message, Send> expected = Collections.synchronizedMap(new IdentityHashMap<>());

    private final PollWait pollWait;
    private final long readWaitNanos;
    private final long statisticsWaitNanos;
    private final LongSupplier stalledNanos;

    /** @param stalledNanos how long the current commit has been running; {@link Long#MAX_VALUE} if the database is known to be unavailable */
    public UnappliedSends(EngineSettings settings, LongSupplier stalledNanos) {
        this.pollWait = settings.pollWait();
        this.readWaitNanos = settings.sendWait().toNanos();
        this.statisticsWaitNanos = settings.statisticsWait().toNanos();
        this.stalledNanos = stalledNanos;
    }

    /** One send, from before it is queued until it has been applied or has failed. */
    public final class Send {
        private final Message message;
        private final SenderId sender;
        private final long nanos = System.nanoTime();
        private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
        private volatile long[] endpointIds;
        private volatile long answeredNanos = nanos;

        private Send(Message message, SenderId sender, long[] endpointIds) {
            this.message = message;
            this.sender = sender;
            this.endpointIds = endpointIds;
        }

        public Message message() {
            return message;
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

        public boolean isOn(Predicate<TopicName> topics) {
            return !message.topic().isQueueTopic() && topics.test(message.topic());
        }

        public boolean goesTo(long endpointId) {
            for (long id : endpointIds) {
                if (id == endpointId) {
                    return true;
                }
            }
            return false;
        }

        /** Waits for a bounded time until the send has been applied or has failed. */
        public void await() {
            await(readWaitNanos);
        }

        /** The limit runs from the answer, or from the start of the commit in progress. Once it has passed, no reader waits. */
        private void await(long limitNanos) {
            long leftNanos = limitNanos - Math.max(System.nanoTime() - answeredNanos, stalledNanos.getAsLong());
            if (leftNanos > 0) {
                Uninterruptibly.awaitDone(finished, leftNanos);
            }
        }
    }

    /** Registers a send that is still to be submitted. Run the result afterwards, which ends the send unless {@link #add} has taken it over. */
    public Runnable expect(WorkUnit unit, Message message, long[] endpointIds) {
        Message submitted = unit.publishes().get(0);
        Send send = register(message, unit.sender(), endpointIds);
        expected.put(submitted, send);
        return () -> {
            if (expected.remove(submitted, send)) {
                send.finish();
            }
        };
    }

    /**
     * Registers a send that is about to be queued, with the endpoints to which it is expected to go.
     *
     * @param unit as it was submitted
     * @param message as it will be stored
     */
    public Send add(WorkUnit unit, Message message, long[] endpointIds) {
        Send send = message.origin() == null
                ? null
                : expected.remove(unit.publishes().get(0));
        if (send == null) {
            return register(message, unit.sender(), endpointIds);
        }
        send.endpointIds = endpointIds;
        send.answeredNanos = System.nanoTime();
        return send;
    }

    private Send register(Message message, SenderId sender, long[] endpointIds) {
        Send send = new Send(message, sender, endpointIds);
        if (message.priority() != Message.DEFAULT_PRIORITY) {
            prioritized.incrementAndGet();
        }
        sends.add(send);
        return send;
    }

    public boolean isEmpty() {
        return sends.isEmpty();
    }

    /** Whether there is any that a receive might wait for. */
    public boolean concernReceives() {
        return pollWait != PollWait.NEVER && !sends.isEmpty();
    }

    /** Whether any has another priority than the default. */
    public boolean hasPriorities() {
        return prioritized.get() > 0;
    }

    /** Returns the matching sends that a receive must see, oldest first. */
    public List<Send> dueFor(DueSends due, Predicate<Send> filter) {
        return switch (pollWait) {
            case LIMITED -> matching(due, filter);
            case ALWAYS -> matching(DueSends.allBefore(due.startNanos()), filter);
            case NEVER -> List.of();
        };
    }

    private List<Send> matching(DueSends due, Predicate<Send> filter) {
        return sends.stream()
                .filter(send -> due.include(send.sender, send.nanos) && filter.test(send))
                .toList();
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

    public void awaitForStatistics() {
        await(ReadStart.nanos(), send -> true, statisticsWaitNanos);
    }

    public void awaitForStatistics(long endpointId) {
        await(ReadStart.nanos(), send -> send.goesTo(endpointId), statisticsWaitNanos);
    }

    /** Goes on after a send that takes too long, because one that waits for room may be older than those that were answered. */
    private void await(long startNanos, Predicate<Send> filter, long limitNanos) {
        matching(DueSends.allBefore(startNanos), filter).forEach(send -> send.await(limitNanos));
    }
}
