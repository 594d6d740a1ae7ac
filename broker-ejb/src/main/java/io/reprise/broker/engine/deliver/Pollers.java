package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.spi.consumer.PollLoop;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The clients that have lately polled in vain while sends were on their way to the disk. A program may go on until two polls in a row return null, or
 * one of each of its consumers. Beside a steady sender, that happens only if its polls do not wait. So each wait during which a further message is sent to
 * one of the client's consumers counts against the client's {@link WaitBudget} [LOG.md L5]. Thread-safe.
 *
 * @param <S> what is known of a send
 */
public final class Pollers<S> {
    /** More clients than this share no budget between their polls. */
    private static final int MAX_CLIENTS = 10_000;

    private static final int MAX_CONSUMERS_PER_CLIENT = 256;
    private static final long LATELY_NANOS = Duration.ofSeconds(1).toNanos();

    private final Map<Object, Poller<S>> byClient = new ConcurrentHashMap<>();
    private volatile long sweptNanos = System.nanoTime();

    /**
     * Records a poll that has found nothing.
     *
     * @param client the same for consumers that one program may poll in turn, such as their thread or connection
     * @param wanted whether the consumer would get a send's message
     */
    public Poller<S> polled(Object client, PollLoop consumer, Predicate<S> wanted) {
        long nowNanos = System.nanoTime();
        if (nowNanos - sweptNanos > LATELY_NANOS) {
            sweptNanos = nowNanos;
            byClient.values().removeIf(poller -> poller.isIdle(nowNanos));
        }
        Poller<S> poller = byClient.size() < MAX_CLIENTS
                ? byClient.computeIfAbsent(client, first -> new Poller<>())
                : byClient.getOrDefault(client, new Poller<>());
        poller.add(consumer, new Poll<>(wanted, nowNanos));
        return poller;
    }

    private record Poll<S>(Predicate<S> wanted, long nanos) {}

    /** One client. */
    public static final class Poller<S> {
        private final WaitBudget budget = new WaitBudget();

        /** Each consumer's latest poll, oldest first. Guarded by the monitor. */
        private final Map<PollLoop, Poll<S>> polls = new LinkedHashMap<>();

        public boolean mayWait() {
            return budget.allowsWait();
        }

        /** Returns whether a send goes to any of the consumers that it has polled lately. */
        public synchronized Predicate<S> wanted() {
            forgetOldPolls(System.nanoTime());
            List<Poll<S>> latest = List.copyOf(polls.values());
            return send -> latest.stream().anyMatch(poll -> poll.wanted.test(send));
        }

        /** Call it at the end of a wait during which a {@linkplain #wanted wanted} send was made. */
        public void waitedBesideSender(long startNanos) {
            budget.charge(startNanos);
        }

        private synchronized void add(PollLoop consumer, Poll<S> poll) {
            polls.remove(consumer);
            polls.put(consumer, poll);
            if (polls.size() > MAX_CONSUMERS_PER_CLIENT) {
                polls.remove(polls.keySet().iterator().next());
            }
        }

        private synchronized boolean isIdle(long nowNanos) {
            forgetOldPolls(nowNanos);
            return polls.isEmpty() && budget.isFull();
        }

        private void forgetOldPolls(long nowNanos) {
            polls.values().removeIf(poll -> nowNanos - poll.nanos > LATELY_NANOS);
        }
    }
}
