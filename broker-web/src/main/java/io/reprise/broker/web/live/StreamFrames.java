package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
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
            source -> System.identityHashCode(source.event().message().message()),
            source -> message(source.event(), source.origin()));

    private record Source(LiveEvent.Received event, long origin) {}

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
            return new StreamFrames(live.subscribe(request, ready), origin, start.status());
        };
    }

    @Override
    public @Nullable StreamFrame next() {
        for (LiveEvent event = subscription.poll(); event != null; event = subscription.poll()) {
            if (event instanceof LiveEvent.Received received) {
                positionMsgId = received.covers().orElse(positionMsgId);
                return SHARED.get(new Source(received, origin));
            }
            if (event instanceof LiveEvent.Begun begun) {
                return StreamFrame.status(status.name(), advanceTo(begun.covers()));
            }
            if (event instanceof LiveEvent.Recovered recovered) {
                status = StartStatus.of(recovered.complete());
            }
        }
        long idle = subscription.idlePosition().orElse(-1);
        return idle > positionMsgId ? StreamFrame.idle(advanceTo(idle)) : null;
    }

    @Override
    public byte[] heartbeat() {
        return EventText.heartbeat();
    }

    @Override
    public LiveSubscription subscription() {
        return subscription;
    }

    private static StreamFrame message(LiveEvent.Received received, long origin) {
        Map<String, Object> data = MessageFrame.withSubject(received.type(), received.message());
        if (received.discardedBefore() > 0) {
            data.put("discarded_before", received.discardedBefore());
        }
        String position = received.covers().isPresent()
                ? position(origin, received.covers().getAsLong())
                : null;
        return new StreamFrame(received.type().name(), position, data);
    }

    private String advanceTo(long msgId) {
        positionMsgId = msgId;
        return position(origin, msgId);
    }

    private static String position(long origin, long msgId) {
        return new ReplicationGroupMsgId(origin, msgId).format();
    }
}
