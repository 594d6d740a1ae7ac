package io.reprise.broker.ra.live;

import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a live subscription to the {@link Flow} interface. Its sessions take turns reading one stream, and the
 * messages are never acknowledged or redelivered. If the broker ends the stream because the subscriber is too slow, the
 * flow subscribes again and recovers the missed messages. If that fails, the flow ends. Thread-safe.
 */
public final class LiveFlow implements ConsumerFlow {
    private final VpnSpi vpn;
    private final LiveRequest wanted;
    private final Predicate<Message> selected;
    private final LivePlace place;
    private final PlaceKeeper keeper;
    /** Lets one thread poll at a time, and guards the polling state below. */
    private final Object polling = new Object();

    private final ArrayDeque<LiveDelivery> returned = new ArrayDeque<>();
    private long number;
    private long discarded;
    private boolean fruitful;
    /**
     * The message id up to which events were taken. This flow still presents those, so a new subscription starts after
     * it.
     */
    private OptionalLong takenThrough = OptionalLong.empty();

    /** The result of a recovery, to be reported with the next message. */
    private @Nullable Boolean recovered;

    private volatile LiveSubscription subscription;

    private final List<Runnable> wakeUps = new ArrayList<>();
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();
    private long signals;
    private boolean closed;
    private String endReason = "";

    private LiveFlow(VpnSpi vpn, LiveRequest wanted, String selector, LivePlace place) {
        this.vpn = vpn;
        this.wanted = wanted;
        this.selected = vpn.selector(selector);
        this.place = place;
        this.keeper = new PlaceKeeper(place);
        this.subscription = subscribe();
    }

    /**
     * Subscribes to a topic.
     *
     * @param topic created by {@link TopicFilter#ofDirectSubscriber}
     * @param selector the message selector; empty for all messages
     * @param resumePosition the position to resume from, which advances as messages are presented
     * @throws BrokerException if the subscription is rejected; nothing has changed in that case
     */
    public static LiveFlow open(
            VpnSpi vpn, TopicFilter topic, LiveWish wish, String selector, String clientName, LivePlace place) {
        LiveRequest wanted = new LiveRequest(
                List.of(topic),
                wish.start(),
                wish.conflation(),
                LiveRequest.DEFAULT_BUFFER_MESSAGES,
                LiveRequest.DEFAULT_BUFFER_BYTES,
                clientName);
        return new LiveFlow(vpn, wanted, selector, place);
    }

    private LiveSubscription subscribe() {
        LiveRequest request = new LiveRequest(
                wanted.filters(),
                takenThrough.isPresent()
                        ? new LiveStart.AfterMessage(takenThrough.getAsLong())
                        : place.start(wanted.start()),
                wanted.conflation(),
                wanted.bufferMessages(),
                wanted.bufferBytes(),
                wanted.clientName());
        return vpn.live().subscribe(request, this::ready);
    }

    @Override
    public ConsumerSession openSession() {
        return new LiveLine(this);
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
        ready();
    }

    synchronized boolean isOver() {
        return closed || !endReason.isEmpty();
    }

    /** Takes the next message without presenting it. Returns null if none is available. */
    @Nullable
    LiveDelivery take() {
        synchronized (polling) {
            LiveDelivery next = isOver() ? null : returned.poll();
            while (next == null && !isOver()) {
                LiveEvent event = subscription.poll();
                if (event == null && !goesOn()) {
                    return null;
                }
                next = event == null ? null : taken(event);
            }
            return next;
        }
    }

    private @Nullable LiveDelivery taken(LiveEvent event) {
        fruitful = true;
        if (event instanceof LiveEvent.Received received) {
            discarded += received.discardedBefore();
            PlaceKeeper.Step step = step(received.covers());
            if (selected.test(received.message().message())) {
                LiveDelivery delivery = new LiveDelivery(++number, received, discarded, recovered, step);
                discarded = 0;
                recovered = null;
                return delivery;
            }
            keeper.done(step);
        } else if (event instanceof LiveEvent.Recovered recovery) {
            recovered = recovery.complete();
        } else if (event instanceof LiveEvent.Begun begun) {
            keeper.done(step(OptionalLong.of(begun.covers())));
        }
        return null;
    }

    private PlaceKeeper.Step step(OptionalLong covers) {
        if (covers.isPresent()) {
            takenThrough = covers;
        }
        return keeper.taken(covers);
    }

    /**
     * Subscribes again if the stream has ended, and returns whether to poll again. Ends the flow instead if the last
     * subscription produced no events.
     */
    private boolean goesOn() {
        if (!subscription.isEnded()) {
            return false;
        }
        String why = subscription.endReason();
        if (!fruitful) {
            end(why);
            return false;
        }
        fruitful = false;
        try {
            subscription = subscribe();
        } catch (BrokerException e) {
            end(why + "; " + e.getMessage());
            return false;
        }
        if (isOver()) {
            subscription.close();
        }
        return !isOver();
    }

    private void end(String why) {
        synchronized (this) {
            endReason = why.isEmpty() ? "the live subscription has ended" : why;
        }
        ready();
    }

    void presented(LiveDelivery delivery) {
        keeper.done(delivery.step());
    }

    /** Puts back a delivery that was not presented. It is taken again before any later message. */
    void release(LiveDelivery delivery) {
        synchronized (polling) {
            ArrayDeque<LiveDelivery> later = new ArrayDeque<>();
            while (!returned.isEmpty() && returned.getLast().msgId() > delivery.msgId()) {
                later.addFirst(returned.removeLast());
            }
            returned.addLast(delivery);
            returned.addAll(later);
        }
        ready();
    }

    /**
     * Returns the number of signals so far. Read it before {@link #take}, and pass it to {@link #await} if that returns
     * null.
     */
    synchronized long signals() {
        return signals;
    }

    /**
     * Waits until the signal count exceeds {@code since}, the flow ends or the timeout passes. Preserves the interrupt
     * status.
     */
    synchronized void await(long since, Duration atMost) {
        long deadlineNanos = System.nanoTime() + atMost.toNanos();
        try {
            while (signals == since && endReason.isEmpty() && !closed) {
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
            if (signals == since && endReason.isEmpty() && !closed) {
                wakeUps.add(wakeUp);
                return;
            }
        }
        wakeUp.run();
    }

    void whenOver(Runnable callback) {
        var unused = over.thenRun(callback);
    }

    private void ready() {
        if (isOver()) {
            over.complete(true);
        }
        List<Runnable> due;
        synchronized (this) {
            signals++;
            due = List.copyOf(wakeUps);
            wakeUps.clear();
            notifyAll();
        }
        due.forEach(Runnable::run);
    }
}
