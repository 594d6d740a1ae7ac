package io.reprise.broker.ra.live;

import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a live subscription (a topic subscription without a queue) to {@link ConsumerFlow}. Its sessions take turns reading one
 * stream, and the messages are never acknowledged or redelivered. If the broker ends the stream, for example for lack of memory, the
 * flow subscribes again and recovers the missed messages. If that fails, the flow ends. Thread-safe.
 */
public final class LiveFlow implements ConsumerFlow {
    private final VpnSpi vpn;
    private final InstantSource clock;
    private final LiveRequest initialRequest;
    private final @Nullable Predicate<Message> selectorMatches;
    private final ResumePosition resumePosition;
    private final PositionTracker tracker;
    /** Lets one thread poll at a time, and guards the polling state below. */
    private final Object pollLock = new Object();

    private final ArrayDeque<LiveDelivery> released = new ArrayDeque<>();
    private long lastDeliveryNumber;
    private long discarded;
    private boolean receivedSinceSubscribe;
    /** The last message id read from the stream. The flow still delivers the messages up to it, so it resubscribes after this id. */
    private OptionalLong takenThrough = OptionalLong.empty();

    /** The result of a recovery, to be reported with the next message. */
    private @Nullable Boolean recoveryComplete;

    private volatile LiveSubscription subscription;

    private final List<Runnable> wakeUps = new ArrayList<>();
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
    private long signalCount;
    private boolean closed;
    private String endReason = "";

    private LiveFlow(
            VpnSpi vpn,
            LiveRequest initialRequest,
            String selector,
            ResumePosition resumePosition,
            InstantSource clock) {
        this.clock = clock;
        this.vpn = vpn;
        this.initialRequest = initialRequest;
        this.selectorMatches = selector.isBlank() ? null : vpn.selector(selector);
        this.resumePosition = resumePosition;
        this.tracker = new PositionTracker(resumePosition);
        this.subscription = subscribe();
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
        LiveRequest initialRequest = new LiveRequest(
                List.of(topic),
                spec.start(),
                spec.conflation(),
                LiveRequest.DEFAULT_BUFFER_MESSAGES,
                LiveRequest.DEFAULT_BUFFER_BYTES,
                clientName);
        return new LiveFlow(vpn, initialRequest, selector, resumePosition, clock);
    }

    private LiveSubscription subscribe() {
        LiveRequest request = new LiveRequest(
                initialRequest.filters(),
                takenThrough.isPresent()
                        ? new LiveStart.AfterMessage(takenThrough.getAsLong())
                        : resumePosition.start(initialRequest.start()),
                initialRequest.conflation(),
                initialRequest.bufferMessages(),
                initialRequest.bufferBytes(),
                initialRequest.clientName());
        return vpn.live().subscribe(request, this::signal);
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
        subscription.close();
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
                LiveEvent event = subscription.poll();
                if (event == null) {
                    advanceIdlePosition();
                }
                if (event == null && !resubscribeIfEnded()) {
                    return null;
                }
                next = event == null ? null : processEvent(event);
            }
            return next;
        }
    }

    private void advanceIdlePosition() {
        OptionalLong position = subscription.idlePosition();
        if (position.orElse(-1) > takenThrough.orElse(-1)) {
            tracker.markDone(track(position));
        }
    }

    /** Skips expired messages. What they would have reported is reported with the next new one. */
    private @Nullable LiveDelivery takeReleased() {
        LiveDelivery next = released.poll();
        while (next != null && Expiry.hasPassed(next.expirationMillis(), clock.millis())) {
            tracker.markDone(next.trackedEvent());
            discarded += next.discardedBefore();
            recoveryComplete = recoveryComplete == null ? next.recoveryComplete() : recoveryComplete;
            next = released.poll();
        }
        return next;
    }

    private @Nullable LiveDelivery processEvent(LiveEvent event) {
        receivedSinceSubscribe = true;
        if (event instanceof LiveEvent.Received received) {
            discarded += received.discardedBefore();
            PositionTracker.TrackedEvent trackedEvent = track(received.covers());
            if (selects(received.message().message())) {
                LiveDelivery delivery =
                        new LiveDelivery(++lastDeliveryNumber, received, discarded, recoveryComplete, trackedEvent);
                discarded = 0;
                recoveryComplete = null;
                return delivery;
            }
            tracker.markDone(trackedEvent);
        } else if (event instanceof LiveEvent.Recovered recovery) {
            recoveryComplete = recovery.complete();
        } else if (event instanceof LiveEvent.Begun begun) {
            tracker.markDone(track(OptionalLong.of(begun.covers())));
        }
        return null;
    }

    /** The selector sees the delivery mode that the subscriber sees, which is direct however the message was published. */
    private boolean selects(Message message) {
        return selectorMatches == null || selectorMatches.test(message.withDeliveryMode(DeliveryMode.DIRECT));
    }

    private PositionTracker.TrackedEvent track(OptionalLong throughMsgId) {
        if (throughMsgId.isPresent()) {
            takenThrough = throughMsgId;
        }
        return tracker.track(throughMsgId);
    }

    /** Resubscribes if the broker ended the subscription, and returns whether it did. Ends the flow if that one had no events. */
    private boolean resubscribeIfEnded() {
        if (!subscription.isEnded()) {
            return false;
        }
        String reason = subscription.endReason();
        if (!receivedSinceSubscribe) {
            end(reason);
            return false;
        }
        receivedSinceSubscribe = false;
        try {
            subscription = subscribe();
        } catch (BrokerException e) {
            end(reason + "; " + e.getMessage());
            return false;
        }
        if (isFinished()) {
            subscription.close();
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
        tracker.markDone(delivery.trackedEvent());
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
