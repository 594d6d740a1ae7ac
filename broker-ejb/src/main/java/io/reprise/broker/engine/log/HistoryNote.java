package io.reprise.broker.engine.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A fact that a message's history needs, and that the rest of its log entry does not record [LOG.md L33]. */
public sealed interface HistoryNote {

    int MAX_TEXT_CHARACTERS = 256;

    /** A publisher or consumer. Either name is empty if it is unknown. */
    record Client(String name, String username) {
        public static final Client UNKNOWN = new Client("", "");
    }

    /** The ids that a publisher set; empty if it did not. */
    record Headers(String messageId, String correlationId) {
        public static final Headers NONE = new Headers("", "");

        public static Headers of(Message message) {
            return new Headers(cut(message.messageId()), cut(message.correlationId()));
        }
    }

    /** An endpoint that subscribes to a message's topic, and did not take the message. */
    record Skip(long endpointId, String reason) {}

    /** A message of this entry was published. */
    record Sent(long msgId, Client client, Headers headers, List<Skip> skips) implements HistoryNote {
        public Sent withMsgId(long id) {
            return new Sent(id, client, headers, skips);
        }
    }

    /** A message was confirmed and dropped, because the broker had accepted it before. */
    record Duplicate(String topic, Client client, Headers headers) implements HistoryNote {}

    /** A delivery ended. An acknowledgement took effect only if the entry also removes the message. */
    record Attempt(
            long endpointId,
            long msgId,
            int number,
            Outcome outcome,
            Client client,
            String exceptionClass,
            String exceptionMessage)
            implements HistoryNote {

        /** An attempt without an exception. */
        public Attempt(AckRef ref, int number, Outcome outcome, Client client) {
            this(ref.endpointId(), ref.msgId(), number, outcome, client, "", "");
        }
    }

    /**
     * This entry replaces a dead letter with a corrected message, which has a root of its own.
     *
     * @param msgId the dead letter's id on the queue {@code endpointId}
     */
    record Corrected(long endpointId, long msgId, long rootMsgId, long newRootMsgId) implements HistoryNote {}

    /** The name of an endpoint that this entry deletes. Other entries have only its id. */
    record DeletedName(long endpointId, EndpointKind kind, String name) implements HistoryNote {}

    /** How a delivery ended. The ordinals are stored. */
    enum Outcome {
        ACKNOWLEDGED,
        FAILED,
        REJECTED,
        /** Its XA branch was rolled back after the prepare. */
        ROLLED_BACK,
        /** The broker stopped before the delivery was settled. */
        INTERRUPTED,
        CONNECTION_LOST,
        CONNECTION_LOST_UNCOUNTED,
        /** It was one of a batch that failed, and was not counted. */
        BATCH_FAILED,
        /** It failed because of an outage or while its bean was paused, and was not counted. */
        OUTAGE
    }

    /** Returns the part of a client's text that a note keeps. */
    static String cut(@Nullable String text) {
        if (text == null || text.length() <= MAX_TEXT_CHARACTERS) {
            return text == null ? "" : text;
        }
        // The round trip replaces half a surrogate pair, as storing it would.
        return new String(text.substring(0, MAX_TEXT_CHARACTERS).getBytes(UTF_8), UTF_8);
    }
}
