package io.reprise.broker.web.live;

import io.reprise.broker.model.live.MirrorEvent;
import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.spi.memory.RecentResults;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the events of a subscription with {@code mirror=true} to frames, each of which has a name. Not thread-safe. */
final class MirrorFrames implements FrameSource {
    private static final StreamFrame RESET = StreamFrame.status("RESET", null);
    private static final StreamFrame HEARTBEAT = StreamFrame.status(StreamFrame.ALIVE, null);

    /** The subscribers of a message on one node get the same {@code Message} object. */
    private static final RecentResults<MirrorEvent.Value, StreamFrame> SHARED = new RecentResults<>(
            value -> System.identityHashCode(value.message().message()),
            value -> new StreamFrame(
                    value.type().name(), position(value), MessageFrame.withSubject(value.type(), value.message())));

    private final MirrorSubscription subscription;
    private @Nullable MirrorPosition lastIdlePosition;

    private MirrorFrames(MirrorSubscription subscription) {
        this.subscription = subscription;
    }

    static Request request(List<TopicFilter> filters, @Nullable MirrorPosition after, Duration conflation) {
        return (live, clientName, ready) ->
                new MirrorFrames(live.mirror(MirrorRequest.of(filters, after, conflation, clientName), ready));
    }

    @Override
    public @Nullable StreamFrame next() {
        MirrorEvent event = subscription.poll();
        return event == null ? nextIdlePosition() : frame(event);
    }

    private @Nullable StreamFrame nextIdlePosition() {
        MirrorPosition idle = subscription.idlePosition().orElse(null);
        if (idle == null || idle.equals(lastIdlePosition)) {
            return null;
        }
        lastIdlePosition = idle;
        return StreamFrame.status(StreamFrame.ALIVE, idle.format());
    }

    private static StreamFrame frame(MirrorEvent event) {
        if (event instanceof MirrorEvent.Value value) {
            return SHARED.get(value);
        }
        if (event instanceof MirrorEvent.Deleted deleted) {
            return new StreamFrame(StreamFrame.DELETED, position(event), MessageFrame.deleted(deleted.subject()));
        }
        return event instanceof MirrorEvent.Reset
                ? RESET
                : StreamFrame.status(StartStatus.LIVE.name(), position(event));
    }

    private static @Nullable String position(MirrorEvent event) {
        MirrorPosition position = event.position();
        return position == null ? null : position.format();
    }

    @Override
    public byte[] heartbeat() {
        return HEARTBEAT.asEvent();
    }

    @Override
    public MirrorSubscription subscription() {
        return subscription;
    }
}
