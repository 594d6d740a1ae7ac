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

    private static final Pattern EMAIL_ADDRESS =
            Pattern.compile("(?<![\\p{L}\\w.+#-])[\\p{L}\\w.+#-]++@[\\p{L}\\w.#-]++");

    /**
     * Returns the id of a dead letter's group. One line can report many causes, so it depends on all that {@link #textIdOf} and {@link #frameIdOf}
     * use, except for e-mail addresses in the text. Without a stack trace, it is the {@link #textIdOf}.
     */
    public static String idOf(DeadLetter death, Optional<DeliveryFailure> failure) {
        String frame = failure.map(DeliveryFailure::thrownAt).orElse("");
        if (frame.isEmpty()) {
            return textIdOf(death, failure);
        }
        String text = EMAIL_ADDRESS.matcher(textOf(failure.orElseThrow())).replaceAll("#");
        // The prefix keeps these ids apart from those of the earlier rules, which select other messages.
        return hash(death, "text\n" + text + "\n" + frame);
    }

    /**
     * Returns the id by which release 1.4 grouped, and which is accepted wherever a group's id is. It depends on the source endpoint, the reason,
     * the root cause's class, and {@linkplain DeliveryFailure#thrownAt where that was thrown}. Without a stack trace, it is the {@link #textIdOf}.
     */
    public static String frameIdOf(DeadLetter death, Optional<DeliveryFailure> failure) {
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
        return hash(death, failure.map(DeadLetterGroup::textOf).orElse(""));
    }

    /**
     * Returns the id that selects all that one line has thrown. It is the {@link #frameIdOf}, except that a failure without a stack trace
     * has its classes and a webhook's status in place of the line, and not its text.
     */
    public static String lineIdOf(DeadLetter death, Optional<DeliveryFailure> failure) {
        return failure.filter(each -> !each.thrownAt().isEmpty()).isPresent()
                ? frameIdOf(death, failure)
                : hash(
                        death,
                        "no line\n" + failure.map(each -> describe(each, "")).orElse(""));
    }

    /**
     * Returns the id that selects one text of a {@linkplain #lineIdOf line}. Unlike {@link #idOf}, it also ignores PostgreSQL's values and
     * values that were cut off, and it keeps the names of columns, constraints and fields.
     */
    public static String patternIdOf(DeadLetter death, Optional<DeliveryFailure> failure) {
        return hash(
                death,
                "pattern\n"
                        + failure.map(each -> describe(
                                                each,
                                                FailurePattern.of(
                                                        each.rootCause().message())) + "\n" + each.thrownAt())
                                .orElse(""));
    }

    private static String textOf(DeliveryFailure failure) {
        return describe(failure, VALUE.matcher(failure.rootCause().message()).replaceAll("#"));
    }

    private static String describe(DeliveryFailure failure, String text) {
        return String.join(
                "\n",
                Integer.toString(failure.httpStatus()),
                failure.exceptionClass(),
                failure.rootCause().exceptionClass(),
                text);
    }

    private static String hash(DeadLetter death, String cause) {
        String key = String.join("\n", death.endpointName(), death.reason().text(), cause);
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, 12);
    }
}
