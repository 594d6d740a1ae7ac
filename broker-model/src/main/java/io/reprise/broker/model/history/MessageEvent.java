package io.reprise.broker.model.history;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One step in a {@link MessageHistory}. A text that is unknown or does not apply is empty, and such a number is 0.
 *
 * @param timeMillis the time of the commit that recorded it, in Unix milliseconds
 * @param endpointType {@code queue} or {@code topicEndpoint}
 * @param msgId the message's id on that endpoint; a move assigns a new one
 * @param attempt the number of the delivery on that endpoint, starting at 1
 * @param clientName the publisher or consumer
 * @param exceptionMessage with the root cause, or a webhook's answer. It may quote the payload, so it is as private as the payload
 */
public record MessageEvent(
        long timeMillis,
        Type type,
        String endpointType,
        String endpointName,
        long msgId,
        int attempt,
        String clientName,
        String clientUsername,
        String reason,
        String exceptionClass,
        String exceptionMessage) {

    /** What happened. Later versions may add types. */
    public enum Type {
        PUBLISHED("Published"),
        /** The send was confirmed and not stored, because the broker had accepted the message before. */
        DUPLICATE("Dropped as a duplicate when sent"),
        /** It reached no endpoint. */
        UNROUTED("Reached no endpoint"),
        QUEUED("Queued on %s"),
        /** An endpoint subscribes to its topic, but did not take it. */
        SKIPPED("Skipped %s"),
        /** An attempt failed and was counted. */
        FAILED("Failed on %s"),
        /** A consumer had it, and the attempt was not counted. */
        RETURNED("Returned to %s"),
        ACKNOWLEDGED("Acknowledged on %s"),
        EXPIRED("Expired on %s"),
        DEAD_LETTERED("Dead-lettered from %s"),
        RETRIED("Retried from %s"),
        MOVED("Moved from %s"),
        COPIED("Copied to %s"),
        REPLAYED("Replayed to %s"),
        /** It is not delivered while a replay runs. */
        SET_ASIDE("Set aside on %s"),
        /** An administrator or a client deleted it. */
        DELETED("Deleted from %s"),
        /** A later message with the same key took its place. */
        REPLACED("Replaced on %s"),
        /** The broker removed it without dead-lettering it. */
        DISCARDED("Discarded from %s"),
        /** An operator replaced the dead letter with a corrected message, whose events follow. */
        CORRECTED("Corrected and retried from %s");

        private final String sentence;

        Type(String sentence) {
            this.sentence = sentence;
        }

        /** Whether it ends an attempt and leaves the message on its endpoint. */
        public boolean isAttempt() {
            return this == FAILED || this == RETURNED;
        }

        /** Returns the value used in the management API. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** The inverse of {@link #text}. Throws {@code INVALID_PARAMETER} for another text. */
        public static Type of(String text) {
            List<String> texts = Stream.of(values()).map(Type::text).toList();
            if (!texts.contains(text)) {
                throw BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER, "event type", "'" + text + "'", String.join(", ", texts));
            }
            return values()[texts.indexOf(text)];
        }
    }

    /** Returns the event as an English sentence, without its time. The wording may change. */
    public String description() {

        return type.sentence.formatted(endpoint())
                + (type == Type.QUEUED || type == Type.COPIED ? " as message " + msgId : "")
                + (attempt == 0 ? "" : " in attempt " + attempt)
                + client()
                + Stream.of(reason, exceptionClass, exceptionMessage)
                        .filter(text -> !text.isEmpty())
                        .map(text -> ": " + text)
                        .collect(Collectors.joining());
    }

    MessageEvent withoutException() {
        return new MessageEvent(
                timeMillis,
                type,
                endpointType,
                endpointName,
                msgId,
                attempt,
                clientName,
                clientUsername,
                reason,
                "",
                "");
    }

    private String endpoint() {
        if (endpointName.isEmpty()) {
            return "a deleted endpoint";
        }
        return (endpointType.equals("queue") ? "queue '" : "topic endpoint '") + endpointName + "'";
    }

    private String client() {
        if (clientName.isEmpty()) {
            return clientUsername.isEmpty() ? "" : " by user '" + clientUsername + "'";
        }
        return " by client '" + clientName + "'"
                + (clientUsername.isEmpty() ? "" : " of user '" + clientUsername + "'");
    }
}
