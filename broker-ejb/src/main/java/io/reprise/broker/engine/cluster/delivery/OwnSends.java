package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.management.RoutedManagement;
import io.reprise.broker.engine.deliver.ReturnedSend;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.FilterSet;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a thread wait for its own sends to a {@link LinkedFlow}, which the owner cannot tell from other threads' [LOG.md L5]. It must not
 * wait for a message that the flow would not get, or a loop that forwards messages would never find its endpoint empty. Thread-safe.
 */
final class OwnSends {
    /** The endpoint's subscriptions and selector, and whether the flow is active, are read again after this time. */
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    private static final Predicate<Message> NOTHING = sent -> false;

    private final LinkedFlow flow;
    private final Caller caller;

    // Guarded by the monitor.
    private @Nullable CompletableFuture<Predicate<Message>> filter;
    private long filterNanos;

    OwnSends(LinkedFlow flow, Caller caller) {
        this.flow = flow;
        this.caller = caller;
    }

    /** Returns whether an empty take must be repeated. The parameters are those of {@link SendBarrier#unseen}. */
    boolean await(long startNanos, @Nullable String latestMessageId) {
        SendBarrier barrier = SendBarrier.of(flow.owner.link());
        Thread thread = Thread.currentThread();
        List<? extends ReturnedSend> own =
                barrier.unseen(startNanos, latestMessageId, send -> send.isOf(thread) && mayArrive(send.message()));
        // The owner decides about a single message that may have been sent back under another topic.
        if (own.isEmpty()
                || (own.size() == 1
                        && barrier.sendBacks()
                                .isNewTopic(
                                        flow.request.endpointName(),
                                        own.get(0).message().topic()))) {
            return false;
        }
        CompletableFuture<Predicate<Message>> read = filter();
        Uninterruptibly.awaitDone(read, barrier.waitAtOwner().toNanos());
        Predicate<Message> accepts = read.getNow(NOTHING);
        return own.stream()
                .filter(send -> accepts.test(send.message()))
                .reduce((earlier, later) -> later)
                .filter(ReturnedSend::await)
                .isPresent();
    }

    private boolean mayArrive(Message sent) {
        return (!sent.topic().isQueueTopic() || isThisQueue(sent.topic()))
                && sent.deliveryTimeMillis() <= flow.owner.clock.millis();
    }

    private boolean isThisQueue(TopicName topic) {
        return flow.request.kind() == EndpointKind.QUEUE && topic.queueName().equals(flow.request.endpointName());
    }

    /** A worker asks the owner, because that call has no time limit. If it fails, the flow is ending. */
    private synchronized CompletableFuture<Predicate<Message>> filter() {
        if (filter == null || (filter.isDone() && System.nanoTime() - filterNanos > MAX_AGE_NANOS)) {
            filterNanos = System.nanoTime();
            filter = CompletableFuture.supplyAsync(this::readFilter, flow.owner::execute)
                    .exceptionally(failure -> NOTHING);
        }
        return filter;
    }

    private Predicate<Message> readFilter() {
        return RoutedManagement.over(flow.owner.link())
                .endpoints(caller)
                .endpoint(flow.request.kind(), flow.request.endpointName())
                .filter(view -> flow.isActive())
                .map(this::acceptedBy)
                .orElse(NOTHING);
    }

    private Predicate<Message> acceptedBy(EndpointView view) {
        FilterSet topics = FilterSet.of(view.subscriptions());
        return selecting(view.settings().selector())
                .and(selecting(flow.request.selector()))
                .and(sent -> sent.topic().isQueueTopic() || topics.matches(sent.topic()));
    }

    private static Predicate<Message> selecting(String text) {
        if (text.isBlank()) {
            return sent -> true;
        }
        Selector selector = Selector.compile(text);
        return sent -> selector.matches(sent, 1);
    }
}
