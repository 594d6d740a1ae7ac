package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A best-effort topic subscription without a queue, served by the node that owns the VPN. Retained messages are read
 * one at a time, so that the owner holds back later messages until the last one is read.
 */
final class LinkedTap implements LiveTap {
    private final LinkedStream<LiveEvent, Long> stream;
    private final LinkedSubscription messages;
    private long lastCursor;

    LinkedTap(LinkedStream<LiveEvent, Long> stream) {
        this.messages = new LinkedSubscription(stream);
        this.stream = stream;
    }

    @Override
    public Snapshots change(List<TopicFilter> all, List<TopicFilter> directOnly, List<TopicFilter> snapshots) {
        long cursor = ++lastCursor;
        LiveCall.CursorState state = call(new LiveCall.ChangeTap(stream.id(), cursor, all, directOnly, snapshots));
        // Messages that preceded the change must be available now, even if their signal is late.
        stream.expectEvents();
        return new Cursor(cursor, state);
    }

    private LiveCall.CursorState call(LiveCall call) {
        stream.throwIfEnded();
        return stream.call(call, LiveCall.CursorState.class);
    }

    @Override
    public LiveEvent.@Nullable Received poll() {
        if (messages.poll() instanceof LiveEvent.Received received) {
            return received;
        }
        stream.throwIfEnded();
        return null;
    }

    @Override
    public void close() {
        stream.close();
    }

    private final class Cursor implements Snapshots {
        private final long id;
        private final long throughMsgId;
        private boolean finished;

        Cursor(long id, LiveCall.CursorState state) {
            this.id = id;
            this.throughMsgId = state.throughMsgId();
            this.finished = state.finished();
        }

        @Override
        public long throughMsgId() {
            return throughMsgId;
        }

        @Override
        public boolean isFinished() {
            return finished;
        }

        @Override
        public @Nullable LiveMessage next() {
            return advance(false);
        }

        @Override
        public void discard() {
            try {
                advance(true);
            } catch (BrokerException e) {
                finished = true;
                stream.end(e);
            }
        }

        private @Nullable LiveMessage advance(boolean discard) {
            if (finished) {
                return null;
            }
            LiveCall.CursorState state = call(new LiveCall.AdvanceCursor(stream.id(), id, discard));
            finished = state.finished();
            if (finished) {
                stream.expectEvents();
            }
            return state.snapshot();
        }
    }
}
