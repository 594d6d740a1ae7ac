package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.MirrorEvent;
import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.spi.memory.MessageMemory;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to the node that owns the VPN, concerning subscriptions without a queue (streams), retained messages or direct messages. The
 * caller assigns the ids of streams and cursors.
 */
sealed interface LiveCall {
    ValueCodec<LiveCall> CODEC = ValueCodec.of(LiveCall.class);

    /** The only one-way frame is a stream id. From the owner it means "ready", and from the caller "close". */
    ValueCodec<Long> STREAM_ID = ValueCodec.of(Long.class);

    record Publish(Caller caller, @Nullable String clientName, Message message) implements LiveCall {}

    record ReadSnapshot(Caller caller, TopicName subject) implements LiveCall {}

    record DeleteSnapshot(Caller caller, TopicName subject) implements LiveCall {}

    record Statistics() implements LiveCall {}

    record Subscribe(long stream, Caller caller, LiveRequest request) implements LiveCall {}

    record OpenTap(long stream, Caller caller, String clientName) implements LiveCall {}

    record Fetch(long stream) implements LiveCall {}

    record ChangeTap(
            long stream, long cursor, List<TopicFilter> all, List<TopicFilter> directOnly, List<TopicFilter> snapshots)
            implements LiveCall {}

    record AdvanceCursor(long stream, long cursor, boolean discard) implements LiveCall {}

    record OpenMirror(long stream, Caller caller, MirrorRequest request) implements LiveCall {}

    /** The answer to {@link Fetch}, with events of type {@code E} and positions of type {@code P}. */
    interface Fetched<E, P> {
        List<E> events();

        /** Returns whether more events may be waiting, for which no signal will come. */
        boolean full();

        /** Returns null unless these are the subscription's last events. */
        @Nullable
        String endReason();

        /** Returns the subscription's idle position, if no more events are waiting. */
        @Nullable
        P idlePosition();
    }

    record MirrorBatch(
            List<MirrorEvent> events,
            boolean full,
            @Nullable String endReason,
            @Nullable MirrorPosition idlePosition) implements Fetched<MirrorEvent, MirrorPosition> {}

    record Batch(
            List<LiveEvent> events,
            boolean full,
            @Nullable String endReason,

            @Nullable Long idlePosition) implements Fetched<LiveEvent, Long> {}

    /** The answer to {@link ChangeTap} and {@link AdvanceCursor}. */
    record CursorState(long throughMsgId, @Nullable LiveMessage snapshot, boolean finished) {}

    /** Returns the heap of the message in an event of either kind of stream. */
    static long sizeBytes(Object event) {
        if (event instanceof MirrorEvent.Value value) {
            return MessageMemory.bytes(value.message().message());
        }
        return event instanceof LiveEvent.Received received
                ? MessageMemory.bytes(received.message().message())
                : 0;
    }

    default WireReader send(Link link) {
        return link.call(ServiceId.LIVE, CODEC.at(link.negotiatedLevel()).encode(this));
    }

    default <T> T send(Link link, Class<T> answer) {
        return ValueCodec.of(answer).read(send(link));
    }
}
