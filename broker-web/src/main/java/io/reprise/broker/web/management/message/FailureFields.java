package io.reprise.broker.web.management.message;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.web.semp.AttributeTable;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The attributes of a message's last failure. They may quote the payload, so they need the permission to see it. */
final class FailureFields {
    private static final DeliveryFailure NONE = new DeliveryFailure("", "");

    private FailureFields() {}

    static <T> AttributeTable<T> addTo(AttributeTable<T> table, Function<T, Optional<DeliveryFailure>> reader) {
        Function<T, DeliveryFailure> failure = row -> reader.apply(row).orElse(NONE);
        return table.text("lastExceptionClass", failure.andThen(DeliveryFailure::exceptionClass))
                .text("lastExceptionMessage", failure.andThen(DeliveryFailure::message))
                .text(
                        "lastRootCauseClass",
                        failure.andThen(each -> each.rootCause().exceptionClass()))
                .text(
                        "lastRootCauseMessage",
                        failure.andThen(each -> each.rootCause().message()))
                .text("lastCauses", failure.andThen(FailureFields::chain))
                .text("lastStackTrace", failure.andThen(DeliveryFailure::stackTrace))
                .number("lastHttpStatus", row -> failure.apply(row).httpStatus())
                .text("lastHttpResponse", failure.andThen(DeliveryFailure::response))
                .text("cause", failure.andThen(DeliveryFailure::summary));
    }

    private static String chain(DeliveryFailure failure) {
        return failure.chain().stream()
                .map(cause -> cause.summary().replaceAll("\\R", " "))
                .collect(Collectors.joining("\n"));
    }
}
