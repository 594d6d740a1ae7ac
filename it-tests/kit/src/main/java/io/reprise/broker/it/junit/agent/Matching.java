package io.reprise.broker.it.junit.agent;

import io.reprise.broker.it.junit.driver.MessageFilter;
import io.reprise.broker.it.junit.driver.ObservedMessage;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageText;
import io.reprise.broker.model.spi.testing.JournalEntry;
import io.reprise.broker.model.spi.testing.JournalEntry.Arrival;
import io.reprise.broker.model.spi.testing.JournalEntry.Outcome;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies a test's filter to the broker's journal. */
final class Matching {
    private Matching() {}

    static List<JournalEntry> select(List<JournalEntry> journal, MessageFilter filter) {
        Stream<JournalEntry> entries = journal.stream();
        for (MessageFilter.Condition condition : filter.conditions()) {
            entries = apply(condition, entries);
        }
        return entries.toList();
    }

    private static Stream<JournalEntry> apply(MessageFilter.Condition condition, Stream<JournalEntry> entries) {
        String text = condition.value().toString();
        return switch (condition.field()) {
            case BODY -> entries.filter(entry -> text(entry.message()).equals(text));
            case BODY_PART -> entries.filter(entry -> text(entry.message()).contains(text));
            case CORRELATION_ID ->
                entries.filter(entry -> text.equals(entry.message().correlationId()));
            case PROPERTY ->
                entries.filter(entry ->
                        isSame(condition.value(), entry.message().properties().get(condition.name())));
            case TOPIC -> entries.filter(publishedTo(TopicFilter.of(text)));
            case ENDPOINT ->
                entries.map(entry -> onlyOn(text, entry))
                        .filter(entry -> !entry.arrivals().isEmpty());
        };
    }

    /** A number is the same in every width. */
    private static boolean isSame(Object expected, @Nullable Object actual) {
        return expected instanceof Number && actual instanceof Number
                ? expected.toString().equals(actual.toString())
                : expected.equals(actual);
    }

    private static Predicate<JournalEntry> publishedTo(TopicFilter filter) {
        return entry -> entry.published() && filter.matches(entry.message().topic());
    }

    private static JournalEntry onlyOn(String endpoint, JournalEntry entry) {
        List<Arrival> arrivals = entry.arrivals().stream()
                .filter(arrival -> arrival.endpointName().equals(endpoint))
                .toList();
        return new JournalEntry(entry.msgId(), entry.message(), entry.published(), arrivals);
    }

    /** Returns a text or bytes body as UTF-8. Other kinds, and a streamed body, give an empty text. */
    static String text(Message message) {
        boolean readable = message.bodyKind() == BodyKind.TEXT || message.bodyKind() == BodyKind.BYTES;
        return readable && message.largeBody() == null ? MessageText.decode(message.body()) : "";
    }

    static ObservedMessage observed(JournalEntry entry) {
        return new ObservedMessage(
                text(entry.message()),
                entry.arrivals().stream()
                        .map(arrival -> new ObservedMessage.Arrival(
                                arrival.attempts(),
                                arrival.outcome() == Outcome.QUEUED,
                                arrival.outcome() == Outcome.CONSUMED,
                                arrival.reason(),
                                exceptionClasses(arrival.failure())))
                        .toList());
    }

    private static List<String> exceptionClasses(@Nullable DeliveryFailure failure) {
        return failure == null
                ? List.of()
                : failure.chain().stream()
                        .map(DeliveryFailure.Cause::exceptionClass)
                        .toList();
    }
}
