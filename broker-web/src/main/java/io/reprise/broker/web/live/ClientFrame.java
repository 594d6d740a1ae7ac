package io.reprise.broker.web.live;

import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.message.TraceContext;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A request that a client sends over a WebSocket; see docs/live-http.md. Immutable. */
sealed interface ClientFrame {

    /**
     * Subscribes to a subject (topic) or filter, as the client wrote it. Starts with {@code history} recent messages (0
     * for last values), or resumes after a message id or after an epoch and sequence number.
     */
    record Subscribe(
            String subject,
            TopicFilter filter,
            long history,
            Duration conflation,
            @Nullable ReplicationGroupMsgId position,
            @Nullable SubjectPosition subjectPosition)
            implements ClientFrame {

        FrameSource.Request request(long origin) {
            return StreamFrames.request(List.of(filter), start(origin), conflation, origin);
        }

        private StreamStart start(long origin) {
            if (position != null) {
                return StreamStart.after(position, origin);
            }
            return subjectPosition == null ? StreamStart.history(history) : StreamStart.after(subjectPosition);
        }
    }

    /** Subscribes with {@code "mirror":true}. */
    record Mirror(String subject, FrameSource.Request request) implements ClientFrame {}

    record Unsubscribe(String subject) implements ClientFrame {}

    /** The subject is as the client wrote it. The closure is a correlation tag; null means the time of receipt. */
    record Publish(
            String subject,
            TopicName topic,
            BodyKind kind,
            byte[] content,
            @Nullable String closure,
            boolean retained,
            boolean guaranteed,
            @Nullable TraceContext trace)
            implements ClientFrame {

        String closureAt(long nowMillis) {
            return closure == null ? String.valueOf(nowMillis) : closure;
        }

        Message message(long nowMillis) {
            MessageBuilder builder = Message.to(topic)
                    .deliveryMode(guaranteed ? DeliveryMode.PERSISTENT : DeliveryMode.DIRECT)
                    .retained(retained)
                    .closure(closureAt(nowMillis))
                    .messageId("ID:" + UUID.randomUUID())
                    .senderTimestampMillis(nowMillis)
                    .body(kind, content);
            return trace == null ? builder.build() : trace.applyTo(builder.build());
        }
    }
}
