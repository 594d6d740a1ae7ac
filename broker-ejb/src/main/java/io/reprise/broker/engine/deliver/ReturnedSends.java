package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.deliver.SendBacks.MAX_BATCHES;
import static io.reprise.broker.engine.deliver.SendBacks.MAX_UNAWAITED_BATCHES;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/**
 * The sends for which readers wait, and the rule by which a poll does so [LOG.md L5]. The VPN's owner and the other nodes both use it, and bound the
 * sends that they add. Thread-safe.
 */
public final class ReturnedSends<S extends ReturnedSend> {
    /** How many of the sends during a wait its budgets consider. */
    private static final int MAX_SENT_MEANWHILE = 256;

    private final Queue<S> sends = new ConcurrentLinkedQueue<>();

    /** One entry for each thread whose {@link PollLoop} is looking for a further send. */
    private final Map<CompletableFuture<Boolean>, Predicate<S>> looks = new ConcurrentHashMap<>();

    private final PollBudgets<S> budgets = new PollBudgets<>(System::nanoTime);
    private final PollWait pollWait;

    public ReturnedSends(PollWait pollWait) {
        this.pollWait = pollWait;
    }

    /** Does not block. */
    public void add(S send) {
        sends.add(send);
        if (!looks.isEmpty()) {
            looks.forEach((seen, filter) -> {
                if (filter.test(send)) {
                    seen.complete(true);
                }
            });
        }
    }

    public void remove(S send) {
        sends.remove(send);
    }

    /** Removes the oldest sends for as long as they match. Only one thread may remove sends at a time. */
    public void removeWhile(Predicate<S> isOver) {
        for (S oldest = sends.peek(); oldest != null && isOver.test(oldest); oldest = sends.peek()) {
            sends.remove();
        }
    }

    boolean isEmpty() {
        return sends.isEmpty();
    }

    /** Whether there is any that a receive might wait for. */
    public boolean concernReceives() {
        return pollWait != PollWait.NEVER && !sends.isEmpty();
    }

    /** Returns the matching sends up to a moment, oldest first. */
    public List<S> before(long startNanos, Predicate<S> filter) {
        List<S> found = new ArrayList<>(0);
        for (S send : sends) {
            if (send.nanos() - startNanos <= 0 && filter.test(send)) {
                found.add(send);
            }
        }
        return found;
    }

    /** Like {@link #before}, for a receive. It does not wait for what a client has {@linkplain SendBacks sent back}. */
    public List<S> awaitedBefore(long startNanos, Predicate<S> filter) {
        return before(startNanos, send -> send.kind() != SendKind.SENT_BACK && filter.test(send));
    }

    /** The same for a receive that has found nothing. Its program may be sending messages back through another client. */
    List<S> awaitedBefore(long startNanos, Predicate<S> filter, PollLoop loop) {
        List<S> found = awaitedBefore(startNanos, filter);
        if (pollWait != PollWait.LIMITED
                || found.isEmpty()
                || !found.stream().allMatch(send -> send.kind() == SendKind.ORDINARY)) {
            return found;
        }
        S last = found.get(found.size() - 1);
        if (loop.batchesInARow() % (MAX_BATCHES + MAX_UNAWAITED_BATCHES) >= MAX_BATCHES) {
            SendBacks.reportLoop(last.message().topic());
            return List.of();
        }
        return loop.mayBeSendingBack(
                                found.stream().mapToLong(S::nanos).toArray(),
                                found.stream().allMatch(ReturnedSend::isRemote))
                        && (loop.hasReceivedSinceNull() || isLatest(last, startNanos))
                ? List.of()
                : found;
    }

    /**
     * Waits before a receive that has found nothing looks again. Returns false if the receive must end its loop instead.
     *
     * @param wanted whether the consumer would get a send's message. It also runs on senders' threads
     */
    public boolean awaitForReceive(long startNanos, Predicate<S> wanted, PollLoop loop, Poller poller) {
        if (!concernReceives()) {
            return true;
        }
        List<S> earlier = awaitedBefore(startNanos, wanted, loop);
        if (pollWait == PollWait.ALWAYS || earlier.stream().anyMatch(send -> send.isOfThread(poller))) {
            earlier.forEach(S::await);
            return true;
        }
        boolean isOfConnection = earlier.stream().anyMatch(send -> send.isOfConnection(poller));
        PollBudgets<S>.Wait wait = budgets.polled(poller, loop, wanted, isOfConnection);
        if (earlier.isEmpty() || !wait.isAllowed()) {
            return true;
        }
        Predicate<S> isLater = send -> send.nanos() - startNanos > 0;
        boolean goesOn = loop.looks(
                        startNanos,
                        earlier.get(0).nanos(),
                        earlier.get(earlier.size() - 1).nanos(),
                        earlier.size())
                && seesFurtherSend(loop, earlier, isLater.and(wanted));
        if (!goesOn) {
            earlier.forEach(S::await);
        }
        wait.end(sends.stream().filter(isLater).limit(MAX_SENT_MEANWHILE).toList());
        return !goesOn;
    }

    /** Whether no other send has followed this one. In release 1.4, another usually waited for its commit. */
    private boolean isLatest(S send, long startNanos) {
        return sends.stream().noneMatch(other -> other.nanos() - send.nanos() > 0 && other.nanos() - startNanos <= 0);
    }

    /** Waits for the earlier sends and a little longer, unless a further one is known or expected. */
    private boolean seesFurtherSend(PollLoop loop, List<S> earlier, Predicate<S> isFurther) {
        if (sends.stream().anyMatch(isFurther) || loop.expectsFurtherSend()) {
            return true;
        }
        CompletableFuture<Boolean> seen = new CompletableFuture<>();
        looks.put(seen, isFurther);
        try {
            if (!earlier.stream().allMatch(S::await)) {
                return false;
            }
            boolean isSlow = !seen.isDone();
            if (!Uninterruptibly.awaitDone(
                    seen, loop.patienceNanos(earlier.get(0).nanos()))) {
                return false;
            }
            loop.sawFurtherSend(isSlow);
            return true;
        } finally {
            looks.remove(seen);
        }
    }
}
