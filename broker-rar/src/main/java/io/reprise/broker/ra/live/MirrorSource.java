package io.reprise.broker.ra.live;

import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.MirrorEvent;
import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a mirror as deliveries. {@code DELETED} and {@code RESET} are messages without a body. */
final class MirrorSource implements LiveSource {
    private final LiveSubscriber subscriber;
    private final Duration conflation;
    private final InstantSource clock;
    private final PositionTracker<MirrorPosition> tracker;
    private volatile MirrorSubscription subscription;
    private boolean hasReceived;
    private long lastDeliveryNumber;

    MirrorSource(LiveSubscriber subscriber, Duration conflation, InstantSource clock) {
        this.subscriber = subscriber;
        this.conflation = conflation;
        this.clock = clock;
        this.tracker = new PositionTracker<>(subscriber.position().ofMirror);
        this.subscription = subscribe();
    }

    private MirrorSubscription subscribe() {
        MirrorRequest request =
                MirrorRequest.of(List.of(subscriber.topic()), tracker.lastTaken(), conflation, subscriber.clientName());
        return subscriber.vpn().live().mirror(request, subscriber.ready());
    }

    @Override
    public @Nullable LiveDelivery next() {
        for (MirrorEvent event = subscription.poll(); event != null; event = subscription.poll()) {
            hasReceived = true;
            if (event instanceof MirrorEvent.Value value) {
                return delivery(event, value.type().name(), value.message());
            }
            if (event instanceof MirrorEvent.Deleted deleted) {
                return delivery(event, "DELETED", notice(deleted.subject()));
            }
            if (event instanceof MirrorEvent.Reset) {
                return delivery(event, "RESET", notice(subscriber.topic().text()));
            }
            tracker.pass(event.position());
        }
        subscription
                .idlePosition()
                .filter(idle -> !idle.equals(tracker.lastTaken()))
                .ifPresent(tracker::pass);
        return null;
    }

    private LiveDelivery delivery(MirrorEvent event, String type, LiveMessage message) {
        return new LiveDelivery(++lastDeliveryNumber, type, message, true, 0, null, tracker.track(event.position()));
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
    public MirrorSubscription subscription() {
        return subscription;
    }
}
