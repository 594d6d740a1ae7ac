package io.reprise.broker.ra.fake;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Records direct messages, and lets a test script each queueless subscription's events, including drops and its end. Thread-safe. */
public final class ScriptedLive {
    private final List<Message> direct = new CopyOnWriteArrayList<>();
    private final List<LiveRequest> requests = new ArrayList<>();
    private @Nullable Stream newest;
    private boolean down;

    /** Returns the published direct messages, in order. */
    public synchronized List<Message> direct() {
        return List.copyOf(direct);
    }

    /** Returns the subscription requests, in order. */
    public synchronized List<LiveRequest> requests() {
        return List.copyOf(requests);
    }

    /** Makes new subscriptions fail with {@code VPN_DOWN}. */
    public synchronized void refuseSubscriptions() {
        down = true;
    }

    /** Accepts new subscriptions again. */
    public synchronized void acceptSubscriptions() {
        down = false;
    }

    /** Returns the stream of the newest subscription. */
    public synchronized Stream stream() {
        return Objects.requireNonNull(newest);
    }

    private synchronized LiveSubscription open(LiveRequest request, Runnable ready) {
        if (down) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "VPN is not served");
        }
        requests.add(request);
        newest = new Stream(ready);
        return newest;
    }

    LiveSubjects wrap(LiveSubjects real) {
        return new ScriptedSubjects(real).proxy();
    }

    final class ScriptedSubjects extends Decorator<LiveSubjects> {
        ScriptedSubjects(LiveSubjects target) {
            super(LiveSubjects.class, target);
        }

        public LiveSubscription subscribe(LiveRequest request, Runnable ready) {
            return open(request, ready);
        }

        public void publish(Message message) {
            target.publish(message);
            direct.add(message);
        }
    }

    /** The event stream of one subscription. */
    public static final class Stream implements LiveSubscription {
        private final Runnable ready;
        private final ArrayDeque<LiveEvent> events = new ArrayDeque<>();
        private boolean lastPollWasEmpty = true;
        private boolean closed;
        private volatile OptionalLong idlePosition = OptionalLong.empty();
        private String endReason = "";

        Stream(Runnable ready) {
            this.ready = ready;
        }

        /** Adds a guaranteed message on topic {@code s}, at position {@code seq} of sequence (epoch) 1. Its id equals {@code seq}. */
        public void update(String text, long seq) {
            received(LiveMessageType.UPDATE, text, seq, 0);
        }

        public void received(LiveMessageType type, String text, long seq, long discarded) {
            received(type, text, seq, discarded, type == LiveMessageType.UPDATE);
        }

        private void received(LiveMessageType type, String text, long seq, long discarded, boolean covers) {
            Message message = Message.to(TopicName.of("s"))
                    .deliveryMode(DeliveryMode.PERSISTENT)
                    .type(text)
                    .text(text)
                    .build();
            LiveMessage live =
                    new LiveMessage(message, true, new SubjectPosition(1, seq), new SubjectPosition(1, seq + 1), 1_000);
            add(new LiveEvent.Received(type, live, discarded, covers ? OptionalLong.of(seq) : OptionalLong.empty()));
        }

        public void add(LiveEvent event) {
            boolean mustSignal;
            synchronized (this) {
                events.add(event);
                mustSignal = lastPollWasEmpty;
                lastPollWasEmpty = false;
            }
            if (mustSignal) {
                ready.run();
            }
        }

        public void idleAt(long msgId) {
            idlePosition = OptionalLong.of(msgId);
        }

        @Override
        public OptionalLong idlePosition() {
            return idlePosition;
        }

        /** Ends the subscription after the queued events, as the broker would. */
        public void end(String reason) {
            synchronized (this) {
                endReason = reason;
            }
            ready.run();
        }

        public synchronized boolean isClosed() {
            return closed;
        }

        @Override
        public synchronized @Nullable LiveEvent poll() {
            LiveEvent next = events.poll();
            lastPollWasEmpty = next == null;
            return next;
        }

        @Override
        public synchronized boolean isEnded() {
            return !endReason.isEmpty() && events.isEmpty();
        }

        @Override
        public synchronized String endReason() {
            return endReason;
        }

        @Override
        public synchronized void close() {
            closed = true;
        }
    }
}
