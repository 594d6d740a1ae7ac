package io.reprise.broker.web.live;

import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A request that a client sends over a WebSocket; see docs/live-http.md. Immutable. */
sealed interface ClientFrame {

    /**
     * Subscribes to a subject or a filter.
     *
     * @param subject the subject or filter as the client wrote it
     * @param history the number of recent messages to send first; 0 for snapshots
     * @param position the message id after which to resume, or null
     * @param subjectPosition the epoch and sequence number after which to resume, or null
     */
    record Subscribe(
            String subject,
            TopicFilter filter,
            long history,
            Duration conflation,
            @Nullable ReplicationGroupMsgId position,
            @Nullable SubjectPosition subjectPosition)
            implements ClientFrame {

        StreamStart start(long origin) {
            if (position != null) {
                return StreamStart.after(position, origin);
            }
            return subjectPosition == null ? StreamStart.history(history) : StreamStart.after(subjectPosition);
        }
    }

    record Unsubscribe(String subject) implements ClientFrame {}

    /** Publishes a message. The subject is as the client wrote it. A null closure means the time of receipt. */
    record Publish(
            String subject,
            TopicName topic,
            BodyKind kind,
            byte[] content,
            @Nullable String closure,
            boolean retained,
            boolean guaranteed)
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
            return builder.build();
        }
    }
}
