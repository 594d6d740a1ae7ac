package io.reprise.broker.ra.live;

import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.SubscriptionLifecycle;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a live subscription (a topic subscription without a queue) to {@link ConsumerFlow}. Its sessions take turns reading one
 * stream, and the messages are never acknowledged. If the broker ends the stream, for example for lack of memory, the
 * flow subscribes again and recovers the missed messages. If that fails, the flow ends. Thread-safe.
 */
public final class LiveFlow implements ConsumerFlow {
    private final InstantSource clock;
    private final LiveSource source;
    private final BiConsumer<SubscriptionLifecycle, DueSends> awaitSends;
    private final FailedChanges failedChanges;
    /** Lets one thread poll at a time, and guards the source and the released deliveries. */
    private final Object pollLock = new Object();

    private final ArrayDeque<LiveDelivery> released = new ArrayDeque<>();

    private final List<Runnable> wakeUps = new ArrayList<>();
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
    private long signalCount;
    private boolean closed;
    private String endReason = "";

    private LiveFlow(
            Function<Runnable, LiveSource> subscribe,
            BiConsumer<SubscriptionLifecycle, DueSends> awaitSends,
            FailedChanges failedChanges,
            InstantSource clock) {
        this.awaitSends = awaitSends;
        this.failedChanges = failedChanges;
        this.clock = clock;
        this.source = subscribe.apply(this::signal);
    }

    /**
     * Subscribes to a topic.
     *
     * @param topic created by {@link TopicFilter#ofDirectSubscriber}
     * @param selector the message selector; empty for all messages
     * @param resumePosition the position to resume from, which advances as messages reach the application
     * @throws BrokerException if the subscription is rejected; nothing has changed in that case
     */
    public static LiveFlow open(
            VpnSpi vpn,
            TopicFilter topic,
            LiveSubscriptionSpec spec,
            String selector,
            String clientName,
            ResumePosition resumePosition,
            InstantSource clock) {
        if (spec.mirror() && !selector.isBlank()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "selector of a mirror",
                    "'" + selector + "'",
                    "none, because " + LiveSubscriptionSpec.NO_SELECTOR);
        }
        return new LiveFlow(
                ready -> {
                    LiveSubscriber subscriber = new LiveSubscriber(vpn, topic, clientName, resumePosition, ready);
                    return spec.mirror()
                            ? new MirrorSource(subscriber, spec, clock)
                            : new MessageSource(subscriber, spec, selector);
                },
                (subscription, due) -> vpn.awaitSends(subscription, topic, selector, due),
                resumePosition.failedChanges,
                clock);
    }

    /** Returns why a mirror bean's table has been wrong for some time, or an empty text. */
    public String mirrorProblem() {
        return failedChanges.problem();
    }

    @Override
    public ConsumerSession openSession() {
        return new LiveSession(this);
    }

    @Override
    public boolean isActive() {
        return true;
    }

    @Override
    public Optional<ReplayRange> startReplay(String replayId, ReplayRequest request) {
        throw BrokerException.refused(
                ErrorCode.REPLAY_TEMPORARY_ENDPOINT,
                "replay '" + replayId + "'",
                "a live subscriber",
                "a consumer of a queue or a durable subscription");
    }

    @Override
    public synchronized Optional<FlowEnd> end() {
        return endReason.isEmpty() ? Optional.empty() : Optional.of(new FlowEnd(ErrorCode.CONSUMER_ENDED, endReason));
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        source.subscription().close();
        signal();
    }

    synchronized boolean isFinished() {
        return closed || !endReason.isEmpty();
    }

    /** Takes the next message, or null, without advancing the resume position. */
    @Nullable
    LiveDelivery take() {
        synchronized (pollLock) {
            LiveDelivery next = isFinished() ? null : takeReleased();
            while (next == null && !isFinished()) {
                next = source.next();
                if (next == null && !resubscribeIfEnded()) {
                    return null;
                }
            }
            return next;
        }
    }

    /** See {@link VpnSpi#awaitSends}. */
    void awaitSends(DueSends due) {
        if (!isFinished()) {
            awaitSends.accept(source.subscription(), due);
        }
    }

    /** Skips expired messages. */
    private @Nullable LiveDelivery takeReleased() {
        LiveDelivery next = released.poll();
        while (next != null && Expiry.hasPassed(next.expirationMillis(), clock.millis())) {
            source.skip(next);
            next = released.poll();
        }
        return next;
    }

    /** Resubscribes if the broker ended the subscription, and returns whether it did. Ends the flow if that one had no events. */
    private boolean resubscribeIfEnded() {
        if (!source.subscription().isEnded()) {
            return false;
        }
        String reason = source.subscription().endReason();
        if (!source.hasReceived()) {
            end(reason);
            return false;
        }
        try {
            source.resubscribe();
        } catch (BrokerException e) {
            end(reason.equals(e.getMessage()) ? reason : reason + "; " + e.getMessage());
            return false;
        }
        if (isFinished()) {
            source.subscription().close();
        }
        return !isFinished();
    }

    private void end(String reason) {
        synchronized (this) {
            endReason = reason.isEmpty() ? "the live subscription has ended" : reason;
        }
        signal();
    }

    void markPresented(LiveDelivery delivery) {
        delivery.trackedEvent().markDone();
    }

    /** Puts back a delivery that the application has not seen. It is taken again before any later message. */
    void release(LiveDelivery delivery) {
        synchronized (pollLock) {
            ArrayDeque<LiveDelivery> later = new ArrayDeque<>();
            while (!released.isEmpty() && released.getLast().msgId() > delivery.msgId()) {
                later.addFirst(released.removeLast());
            }
            released.addLast(delivery);
            released.addAll(later);
        }
        signal();
    }

    /** Read this before {@link #take}, and pass it to {@link #await} if that returns null. */
    synchronized long signalCount() {
        return signalCount;
    }

    /** Waits for a signal after {@code since}, the flow's end or the timeout. Preserves the interrupt status. */
    synchronized void await(long since, Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        try {
            while (signalCount == since && endReason.isEmpty() && !closed) {
                long leftMillis = (deadlineNanos - System.nanoTime() + 999_999) / 1_000_000;
                if (leftMillis <= 0) {
                    return;
                }
                wait(leftMillis);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the callback once the signal count exceeds {@code since} or the flow ends. */
    void whenSignalled(long since, Runnable wakeUp) {
        synchronized (this) {
            if (signalCount == since && endReason.isEmpty() && !closed) {
                wakeUps.add(wakeUp);
                return;
            }
        }
        wakeUp.run();
    }

    void whenFinished(Runnable callback) {
        var unused = finished.thenRun(callback);
    }

    private void signal() {
        if (isFinished()) {
            finished.complete(true);
        }
        List<Runnable> callbacks;
        synchronized (this) {
            signalCount++;
            callbacks = List.copyOf(wakeUps);
            wakeUps.clear();
            notifyAll();
        }
        callbacks.forEach(Runnable::run);
    }
}
