package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.spi.StreamPosition;
import io.reprise.broker.model.spi.memory.RecentResults;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts a subscription's events to frames. A status frame follows the initial messages and each resynchronisation. Not thread-safe. */
final class StreamFrames implements FrameSource {
    /** The subscribers of a message on one node get the same {@code Message} object. */
    private static final RecentResults<Source, StreamFrame> SHARED = new RecentResults<>(
            source -> System.identityHashCode(source.event().message().message()), StreamFrames::message);

    private record Source(
            LiveEvent.Received event, @Nullable StreamPosition position, long origin) {}

    private final LiveSubscription subscription;
    private final long origin;
    private StartStatus status;
    private long positionMsgId = -1;

    private StreamFrames(LiveSubscription subscription, long origin, StartStatus status) {
        this.subscription = subscription;
        this.origin = origin;
        this.status = status;
    }

    /** {@code origin} is the prefix of the VPN's message ids. */
    static Request request(List<TopicFilter> filters, StreamStart start, Duration conflation, long origin) {
        return (live, clientName, ready) -> {
            LiveRequest request = new LiveRequest(
                    filters,
                    start.start(),
                    conflation,
                    LiveRequest.DEFAULT_BUFFER_MESSAGES,
                    LiveRequest.DEFAULT_BUFFER_BYTES,
                    clientName);
            LiveSubscription subscription = live.subscribe(request, ready);
            if (start.position() != null) {
                start.position().applyTo(subscription);
            }
            return new StreamFrames(subscription, origin, start.status());
        };
    }

    @Override
    public @Nullable StreamFrame next() {
        for (LiveEvent event = subscription.poll(); event != null; event = subscription.poll()) {
            if (event instanceof LiveEvent.Received received) {
                StreamPosition position = received.covers().isPresent()
                        ? advanceTo(received.covers().getAsLong())
                        : null;
                return SHARED.get(new Source(received, position, origin));
            }
            if (event instanceof LiveEvent.Begun begun) {
                return StreamFrame.status(status.name(), EventIds.format(advanceTo(begun.covers()), origin));
            }
            if (event instanceof LiveEvent.Recovered recovered) {
                status = StartStatus.of(recovered.complete());
            }
        }
        long idle = subscription.idlePosition().orElse(-1);
        return idle > positionMsgId ? StreamFrame.idle(EventIds.format(advanceTo(idle), origin)) : null;
    }

    @Override
    public byte[] heartbeat() {
        return EventText.heartbeat();
    }

    @Override
    public LiveSubscription subscription() {
        return subscription;
    }

    private static StreamFrame message(Source source) {
        LiveEvent.Received received = source.event();
        Map<String, Object> data = MessageFrame.withSubject(received.type(), received.message());
        if (received.discardedBefore() > 0) {
            data.put("discarded_before", received.discardedBefore());
        }
        String position = source.position() == null ? null : EventIds.format(source.position(), source.origin());
        return new StreamFrame(received.type().name(), position, data);
    }

    private StreamPosition advanceTo(long msgId) {
        positionMsgId = msgId;
        return StreamPosition.of(subscription, msgId);
    }
}
