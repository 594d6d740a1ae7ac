package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveSubscription;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A subscription without a queue, served by another node. */
final class LinkedSubscription implements LiveSubscription {
    final LinkedStream<LiveEvent, Long> stream;

    /** Discard counts that arrived on expired messages, to be reported with the next message. Used only by the polling thread. */
    private long discarded;

    LinkedSubscription(LinkedStream<LiveEvent, Long> stream) {
        this.stream = stream;
    }

    @Override
    public @Nullable LiveEvent poll() {
        LiveEvent event = stream.next();
        while (event instanceof LiveEvent.Received received && stream.isExpired(received.message())) {
            discarded += received.discardedBefore();
            event = stream.next();
        }
        if (discarded > 0 && event instanceof LiveEvent.Received received) {
            event = new LiveEvent.Received(
                    received.type(), received.message(), received.discardedBefore() + discarded, received.covers());
            discarded = 0;
        }
        return event;
    }

    @Override
    public OptionalLong idlePosition() {
        return stream.idlePosition().map(OptionalLong::of).orElse(OptionalLong.empty());
    }

    @Override
    public boolean isEnded() {
        return stream.isEnded();
    }

    @Override
    public String endReason() {
        return stream.endReason();
    }

    @Override
    public void close() {
        stream.close();
    }
}
