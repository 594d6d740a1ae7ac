package io.reprise.broker.ra.live;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.StreamPosition;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The messages of a live subscription that is not a mirror. Losses and recoveries are reported with the next message. */
final class MessageSource implements LiveSource {
    private final LiveSubscriber subscriber;
    private final LiveSubscriptionSpec spec;
    private final @Nullable Predicate<ArrivedMessage> selectorMatches;
    private final PositionTracker<StreamPosition> tracker;
    private volatile LiveSubscription subscription;
    private boolean hasReceived;
    private long lastDeliveryNumber;
    private long discarded;
    private @Nullable Boolean recoveryComplete;

    MessageSource(LiveSubscriber subscriber, LiveSubscriptionSpec spec, String selector) {
        this.subscriber = subscriber;
        this.spec = spec;
        this.selectorMatches = selector.isBlank() ? null : subscriber.vpn().selector(selector);
        this.tracker = new PositionTracker<>(subscriber.position().ofMessages);
        this.subscription = subscribe();
    }

    private LiveSubscription subscribe() {
        StreamPosition after = tracker.lastTaken();
        LiveRequest request = new LiveRequest(
                List.of(subscriber.topic()),
                after == null ? spec.start() : after.start(),
                spec.conflation(),
                LiveRequest.DEFAULT_BUFFER_MESSAGES,
                LiveRequest.DEFAULT_BUFFER_BYTES,
                subscriber.clientName());
        LiveSubscription opened = subscriber.vpn().live().subscribe(request, subscriber.ready());
        if (after != null) {
            after.applyTo(opened);
        }
        return opened;
    }

    @Override
    public @Nullable LiveDelivery next() {
        for (LiveEvent event = subscription.poll(); event != null; event = subscription.poll()) {
            hasReceived = true;
            LiveDelivery delivery = process(event);
            if (delivery != null) {
                return delivery;
            }
        }
        long idle = subscription.idlePosition().orElse(-1);
        StreamPosition taken = tracker.lastTaken();
        if (idle > (taken == null ? -1 : taken.msgId())) {
            tracker.pass(StreamPosition.of(subscription, idle));
        }
        return null;
    }

    private @Nullable LiveDelivery process(LiveEvent event) {
        if (event instanceof LiveEvent.Received received) {
            discarded += received.discardedBefore();
            StreamPosition covers = received.covers().isPresent()
                    ? StreamPosition.of(subscription, received.covers().getAsLong())
                    : null;
            if (selects(received.message())) {
                LiveDelivery delivery = new LiveDelivery(
                        ++lastDeliveryNumber,
                        received.type().name(),
                        received.message(),
                        null,
                        discarded,
                        recoveryComplete,
                        tracker.track(covers));
                discarded = 0;
                recoveryComplete = null;
                return delivery;
            }
            tracker.pass(covers);
        } else if (event instanceof LiveEvent.Recovered recovery) {
            recoveryComplete = recovery.complete();
        } else if (event instanceof LiveEvent.Begun begun) {
            tracker.pass(StreamPosition.of(subscription, begun.covers()));
        }
        return null;
    }

    /** The selector sees the delivery mode that the subscriber sees, which is direct however the message was published. */
    private boolean selects(LiveMessage live) {
        return selectorMatches == null
                || selectorMatches.test(new ArrivedMessage(
                        live.message().withDeliveryMode(DeliveryMode.DIRECT), live.publishedMillis()));
    }

    /** What the delivery would have reported is reported with the next new one. */
    @Override
    public void skip(LiveDelivery expired) {
        expired.trackedEvent().markDone();
        discarded += expired.discardedBefore();
        recoveryComplete = recoveryComplete == null ? expired.recoveryComplete() : recoveryComplete;
    }

    @Override
    public boolean hasReceived() {
        return hasReceived;
    }

    @Override
    public void resubscribe() {
        hasReceived = false;
        subscription = subscribe();
    }

    @Override
    public LiveSubscription subscription() {
        return subscription;
    }
}
