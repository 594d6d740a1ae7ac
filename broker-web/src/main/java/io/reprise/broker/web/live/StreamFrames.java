package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.spi.memory.RecentResults;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts a subscription's events to frames. A status frame follows the initial messages and each resynchronisation. Not thread-safe. */
final class StreamFrames {
    /** The subscribers of a message on one node get the same {@code Message} object. */
    private static final RecentResults<Source, StreamFrame> SHARED = new RecentResults<>(
            source -> System.identityHashCode(source.event().message().message()),
            source -> message(source.event(), source.origin()));

    private record Source(LiveEvent.Received event, long origin) {}

    private final long origin;
    private StartStatus status;
    private long positionMsgId = -1;

    /** {@code origin} is the prefix of the VPN's message ids. For the status, see {@link StreamStart#status}. */
    StreamFrames(long origin, StartStatus status) {
        this.origin = origin;
        this.status = status;
    }

    /** Polls the subscription until an event yields a frame. Returns null if no such event is available. */
    @Nullable
    StreamFrame next(LiveSubscription subscription) {
        for (LiveEvent event = subscription.poll(); event != null; event = subscription.poll()) {
            if (event instanceof LiveEvent.Received received) {
                positionMsgId = received.covers().orElse(positionMsgId);
                return SHARED.get(new Source(received, origin));
            }
            if (event instanceof LiveEvent.Begun begun) {
                return statusAt(status.name(), begun.covers());
            }
            if (event instanceof LiveEvent.Recovered recovered) {
                status = StartStatus.of(recovered.complete());
            }
        }
        long idle = subscription.idlePosition().orElse(-1);
        return idle > positionMsgId ? statusAt(StreamFrame.ALIVE, idle) : null;
    }

    private static StreamFrame message(LiveEvent.Received received, long origin) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("subject", received.message().message().topic().text());
        data.putAll(MessageFrame.of(received.type(), received.message()));
        if (received.discardedBefore() > 0) {
            data.put("discarded_before", received.discardedBefore());
        }
        String position = received.covers().isPresent()
                ? position(origin, received.covers().getAsLong())
                : null;
        return new StreamFrame(received.type().name(), position, data);
    }

    private StreamFrame statusAt(String name, long msgId) {
        positionMsgId = msgId;
        return new StreamFrame(name, position(origin, msgId), Map.of());
    }

    private static String position(long origin, long msgId) {
        return new ReplicationGroupMsgId(origin, msgId).format();
    }
}
