package io.reprise.broker.ra.live;

import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.MirrorEvent;
import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a mirror as deliveries. {@code DELETED}, {@code RESET} and {@code LIVE} are messages without a body. */
final class MirrorSource implements LiveSource {
    static final String RESET = "RESET";
    static final String LIVE = "LIVE";

    private final LiveSubscriber subscriber;
    private final LiveSubscriptionSpec spec;
    private final FailedChanges failed;
    private final InstantSource clock;
    private final PositionTracker<MirrorPosition> tracker;
    private volatile MirrorSubscription subscription;
    private boolean hasReceived;
    private long lastDeliveryNumber;

    /** Whether the first snapshots have ended. A restart waits for that, so that a {@code RESET} that always fails starves no subject. */
    private boolean hasSynced;

    private boolean owesLive;
    private boolean repeatsFirst;

    MirrorSource(LiveSubscriber subscriber, LiveSubscriptionSpec spec, InstantSource clock) {
        this.subscriber = subscriber;
        this.spec = spec;
        this.failed = subscriber.position().failedChanges;
        failed.onDue(subscriber.ready());
        this.clock = clock;
        this.tracker = new PositionTracker<>(subscriber.position().ofMirror);
        this.subscription = subscribe();
    }

    private MirrorSubscription subscribe() {
        MirrorRequest request = MirrorRequest.of(
                List.of(subscriber.topic()), tracker.lastTaken(), spec.conflation(), subscriber.clientName());
        return subscriber.vpn().live().mirror(request, subscriber.ready());
    }

    @Override
    public @Nullable LiveDelivery next() {
        if (hasSynced && failed.isRestartDue()) {
            // The flow subscribes again.
            subscription.close();
            tracker.forget();
            return null;
        }
        boolean isComplete = hasSynced && failed.confirmComplete();
        if (isComplete && owesLive) {
            owesLive = false;
            return delivery(null, LIVE, notice(subscriber.topic().text()));
        }
        // Repeats and new events take turns, so that neither can starve the other.
        repeatsFirst = !repeatsFirst;
        LiveDelivery first = repeatsFirst ? nextRepeat() : nextEvent();
        if (first != null) {
            return first;
        }
        return repeatsFirst ? nextEvent() : nextRepeat();
    }

    private @Nullable LiveDelivery nextRepeat() {
        LiveDelivery repeat = failed.nextDue();
        while (repeat != null && Expiry.hasPassed(repeat.expirationMillis(), clock.millis())) {
            skip(repeat);
            repeat = failed.nextDue();
        }
        return repeat;
    }

    private @Nullable LiveDelivery nextEvent() {
        MirrorEvent event = subscription.poll();
        if (event == null) {
            subscription
                    .idlePosition()
                    .filter(idle -> !idle.equals(tracker.lastTaken()))
                    .ifPresent(tracker::pass);
            return null;
        }
        hasReceived = true;
        if (event instanceof MirrorEvent.Value value) {
            return delivery(event.position(), value.type().name(), value.message());
        }
        if (event instanceof MirrorEvent.Deleted deleted) {
            return delivery(event.position(), "DELETED", notice(deleted.subject()));
        }
        hasSynced = event instanceof MirrorEvent.Synced;
        owesLive = spec.notifyLive();
        if (!hasSynced) {
            return delivery(null, RESET, notice(subscriber.topic().text()));
        }
        tracker.pass(event.position());
        return next();
    }

    private LiveDelivery delivery(@Nullable MirrorPosition position, String type, LiveMessage message) {
        LiveDelivery delivery =
                new LiveDelivery(++lastDeliveryNumber, type, message, failed, 0, null, tracker.track(position));
        failed.taken(delivery);
        return delivery;
    }

    private LiveMessage notice(String topic) {
        Message message = Message.to(TopicName.of(topic))
                .deliveryMode(DeliveryMode.DIRECT)
                .build();
        return new LiveMessage(message, false, SubjectPosition.NONE, SubjectPosition.NONE, clock.millis());
    }

    /** The subject's {@code DELETED} or a newer value follows. */
    @Override
    public void skip(LiveDelivery expired) {
        expired.trackedEvent().markDone();
        failed.applied(expired);
    }

    @Override
    public boolean hasReceived() {
        return hasReceived;
    }

    @Override
    public void resubscribe() {
        hasReceived = false;
        hasSynced = false;
        subscription = subscribe();
    }

    @Override
    public MirrorSubscription subscription() {
        return subscription;
    }
}
