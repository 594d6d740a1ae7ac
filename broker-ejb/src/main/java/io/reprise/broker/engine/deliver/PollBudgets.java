package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.consumer.PollLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Limits how long polls wait for other threads' sends [LOG.md L5]. A program may go on until two polls in a row return null, or one of each of its
 * consumers. Beside a steady sender, that happens only if its polls do not wait. The broker cannot know which polls belong to one program, so a poll is in
 * several <em>groups</em>. Each has a {@link WaitBudget}, which pays for a wait during which a further message is sent to one of the group's consumers. A
 * poll waits only if all its groups allow it. Thread-safe.
 *
 * @param <S> what is known of a send
 */
final class PollBudgets<S> {
    /** Beyond this, all groups begin anew. */
    private static final int MAX_GROUPS = 10_000;

    private static final int MAX_CONSUMERS_PER_GROUP = 256;

    /** A consumer leaves its groups after this time without a poll. */
    private static final Duration LATELY = Duration.ofSeconds(1);

    private final Map<Object, Group> groups = new ConcurrentHashMap<>();
    private final AtomicBoolean isSweepDue = new AtomicBoolean();
    private final LongSupplier nanoTime;

    PollBudgets(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Records a poll that has found nothing while sends are on their way to the disk.
     *
     * @param wanted whether the consumer would get a send's message
     * @param isOwnSend whether the poll would wait for a send of its own connection, of which other connections must not deprive it
     */
    Wait polled(Poller poller, PollLoop consumer, Predicate<S> wanted, boolean isOwnSend) {
        if (groups.size() >= MAX_GROUPS) {
            groups.clear();
        }
        List<Object> keys = new ArrayList<>(List.of(poller.source(), poller.client()));
        if (poller.peers() != null && !isOwnSend) {
            keys.add(poller.peers());
        }
        Poll<S> poll = new Poll<>(wanted, nanoTime.getAsLong());
        List<Group> joined = keys.stream()
                .distinct()
                .map(key -> groups.computeIfAbsent(key, first -> new Group()))
                .toList();
        joined.forEach(group -> group.add(consumer, poll));
        sweepLater();
        return new Wait(joined, poll.nanos);
    }

    private void sweepLater() {
        if (!groups.isEmpty() && isSweepDue.compareAndSet(false, true)) {
            ThreadPools.retryAfter(LATELY.toMillis(), () -> {
                groups.values().removeIf(Group::isIdle);
                isSweepDue.set(false);
                sweepLater();
            });
        }
    }

    /** The wait of one poll. */
    final class Wait {
        private final List<Group> joined;
        private final long startNanos;

        private Wait(List<Group> joined, long startNanos) {
            this.joined = joined;
            this.startNanos = startNanos;
        }

        boolean isAllowed() {
            return joined.stream().allMatch(group -> group.budget.allowsWait());
        }

        /**
         * Call it once the poll has waited.
         *
         * @param sentMeanwhile the sends that were made during the wait, or the first of them
         */
        void end(List<S> sentMeanwhile) {
            for (Group group : joined) {
                if (group.wantsAny(sentMeanwhile)) {
                    group.budget.charge(startNanos);
                }
            }
        }
    }

    private record Poll<S>(Predicate<S> wanted, long nanos) {}

    private final class Group {
        private final WaitBudget budget = new WaitBudget(nanoTime);

        /** Each consumer's latest poll, oldest first. Guarded by the monitor. */
        private final Map<PollLoop, Poll<S>> polls = new LinkedHashMap<>();

        synchronized void add(PollLoop consumer, Poll<S> poll) {
            polls.remove(consumer);
            polls.put(consumer, poll);
            if (polls.size() > MAX_CONSUMERS_PER_GROUP) {
                polls.remove(polls.keySet().iterator().next());
            }
        }

        boolean wantsAny(List<S> sends) {
            return !sends.isEmpty()
                    && latestPolls().stream().anyMatch(poll -> sends.stream().anyMatch(poll.wanted));
        }

        boolean isIdle() {
            return latestPolls().isEmpty() && budget.isFull();
        }

        private synchronized List<Poll<S>> latestPolls() {
            long nowNanos = nanoTime.getAsLong();
            polls.values().removeIf(poll -> nowNanos - poll.nanos > LATELY.toNanos());
            return List.copyOf(polls.values());
        }
    }
}
