package io.reprise.broker.model.management;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The dead letters on one queue that have the same source, reason and cause.
 *
 * @param id see {@link #idOf}; empty for the messages that were not grouped
 * @param firstTimeMillis when the earliest was dead-lettered, in Unix milliseconds
 * @param lastTimeMillis when the latest was dead-lettered
 * @param sample the first message; empty for the messages that were not grouped
 */
public record DeadLetterGroup(
        String id, long messages, long firstTimeMillis, long lastTimeMillis, Optional<MessageView> sample) {
    /** Quoted values, and words with a digit, which usually differ from message to message. An apostrophe opens no quote. */
    private static final Pattern VALUE =
            Pattern.compile("(?<!\\p{L})'[^']*+'|\"[^\"]*+\"|(?<![\\w-])(?=[\\w-]*\\d)[\\w-]++");

    /**
     * Returns the id of a dead letter's group. It depends on the source endpoint, the reason, the root cause's class, and
     * {@linkplain DeliveryFailure#thrownAt where that was thrown}. Without a stack trace, it is the {@link #textIdOf}.
     */
    public static String idOf(DeadLetter death, Optional<DeliveryFailure> failure) {
        String frame = failure.map(DeliveryFailure::thrownAt).orElse("");
        return frame.isEmpty()
                ? textIdOf(death, failure)
                : hash(death, failure.orElseThrow().rootCause().exceptionClass() + "\n" + frame);
    }

    /**
     * Returns the id by which releases up to 1.3 grouped, and which is accepted wherever a group's id is. It depends on the source endpoint,
     * the reason, a webhook's status, the exception's class, and the root cause's class and message without its values.
     */
    public static String textIdOf(DeadLetter death, Optional<DeliveryFailure> failure) {
        String cause = failure.map(each -> String.join(
                        "\n",
                        Integer.toString(each.httpStatus()),
                        each.exceptionClass(),
                        each.rootCause().exceptionClass(),
                        VALUE.matcher(each.rootCause().message()).replaceAll("#")))
                .orElse("");
        return hash(death, cause);
    }

    private static String hash(DeadLetter death, String cause) {
        String key = String.join("\n", death.endpointName(), death.reason().text(), cause);
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, 12);
    }
}
