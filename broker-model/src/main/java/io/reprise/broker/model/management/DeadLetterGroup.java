package io.reprise.broker.model.management;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * The dead letters on one queue that have the same source and reason, and that one line threw; or those of them with one text.
 *
 * @param id see {@link #lineIdOf} and {@link #textIdOf}; empty for the messages that were not grouped
 * @param firstTimeMillis when the earliest was dead-lettered, in Unix milliseconds
 * @param lastTimeMillis when the latest was dead-lettered
 * @param sample the first message; empty for the messages that were not grouped
 */
public record DeadLetterGroup(
        String id, long messages, long firstTimeMillis, long lastTimeMillis, Optional<MessageView> sample) {
    /**
     * Returns the id that selects all that one line has thrown. It depends on the source endpoint, the reason, the root cause's class, and
     * {@linkplain DeliveryFailure#thrownAt where that was thrown}. Without a stack trace, the classes and a webhook's status stand for the line.
     */
    public static String lineIdOf(EndpointKind sourceKind, DeadLetter death, Optional<DeliveryFailure> failure) {
        return hash(
                sourceKind,
                death,
                failure.filter(each -> !each.thrownAt().isEmpty())
                        .map(each -> each.rootCause().exceptionClass() + "\n" + each.thrownAt())
                        .orElseGet(() -> "no line\n"
                                + failure.map(each -> describe(each, "")).orElse("")));
    }

    /**
     * Returns the id that selects one text of a {@linkplain #lineIdOf line}. It also depends on the wrapping exception's class, and on the root
     * cause's message without its values. The names of columns, constraints and fields count.
     */
    public static String textIdOf(EndpointKind sourceKind, DeadLetter death, Optional<DeliveryFailure> failure) {
        return hash(
                sourceKind,
                death,
                "pattern\n" + failure.map(DeadLetterGroup::textOf).orElse(""));
    }

    private static String textOf(DeliveryFailure failure) {
        return describe(failure, FailurePattern.of(failure.rootCause().message())) + "\n" + failure.thrownAt();
    }

    private static String describe(DeliveryFailure failure, String text) {
        return String.join(
                "\n",
                Integer.toString(failure.httpStatus()),
                failure.exceptionClass(),
                failure.rootCause().exceptionClass(),
                text);
    }

    private static String hash(EndpointKind sourceKind, DeadLetter death, String cause) {
        String source = (sourceKind == EndpointKind.QUEUE ? "" : "\n") + death.endpointName();
        String key = String.join("\n", source, death.reason().text(), cause);
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, 12);
    }
}
