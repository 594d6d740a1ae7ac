package io.reprise.broker.it.junit.agent;

import io.reprise.broker.it.junit.driver.Body;
import io.reprise.broker.it.junit.driver.MessageFilter;
import io.reprise.broker.it.junit.driver.MessageFilter.Field;
import io.reprise.broker.it.junit.driver.ObservedMessage;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageText;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.model.spi.testing.JournalEntry;
import io.reprise.broker.model.spi.testing.JournalEntry.Arrival;
import io.reprise.broker.model.spi.testing.JournalEntry.Outcome;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Arrays;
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
        return entries.filter(entry -> mayHaveBody(entry.message(), filter)).toList();
    }

    private static boolean mayHaveBody(Message message, MessageFilter filter) {
        if (!filter.hasBodyCondition()) {
            return true;
        }
        if (message.largeBody() != null
                && (message.bodyKind() == BodyKind.TEXT || message.bodyKind() == BodyKind.BYTES)
                && filter.values(Field.BODY)
                        .anyMatch(text -> MessageText.encode(text).length != message.bodyLength())) {
            return false;
        }
        if (message.largeBody() != null) {
            return true;
        }
        Body body = Bodies.of(message);
        return body.form() != Body.Form.VALUE || filter.selects(body);
    }

    /** Returns the body if {@link #select} has not compared it. A large one is read only once, because it can vanish meanwhile. */
    private static @Nullable Body uncheckedBody(Message message, MessageFilter filter) {
        Body body = filter.hasBodyCondition() ? Bodies.of(message) : null;
        return body != null && (body.form() != Body.Form.VALUE || message.largeBody() != null) ? body : null;
    }

    private static Stream<JournalEntry> apply(MessageFilter.Condition condition, Stream<JournalEntry> entries) {
        String text = condition.value().toString();
        return switch (condition.field()) {
            case BODY, BODY_PART -> entries;
            case CORRELATION_ID ->
                entries.filter(entry -> text.equals(entry.message().correlationId()));
            case PROPERTY -> entries.filter(entry -> hasProperty(entry.message(), condition.name(), condition.value()));
            case TOPIC -> entries.filter(publishedTo(TopicFilter.of(text)));
            case ENDPOINT ->
                entries.map(entry -> onlyOn(text, entry))
                        .filter(entry -> !entry.arrivals().isEmpty());
        };
    }

    private static boolean hasProperty(Message message, String name, Object expected) {
        VendorProperty vendor = VendorProperty.find(name);
        if (vendor == null || !vendor.isSetBySender()) {
            return isSame(expected, message.properties().get(name));
        }
        Object field = switch (vendor) {
            case DELIVERY_MODE -> message.deliveryMode().name();
            case RETAINED -> message.retained();
            default -> vendor.valueIn(message);
        };
        return field != null && field.toString().equals(expected.toString());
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

    /** A direct message's publication has no number, so its content links it to its stored copy. */
    private static String identity(JournalEntry entry) {
        Message message = entry.message();
        return entry.msgId() != 0 && entry.published()
                ? Long.toString(entry.msgId())
                : message.messageId() + " " + message.topic() + " "
                        + (message.largeBody() == null ? Arrays.hashCode(message.body()) : 0);
    }

    static ObservedMessage observed(JournalEntry entry, MessageFilter filter) {
        return new ObservedMessage(
                identity(entry),
                uncheckedBody(entry.message(), filter),
                entry.arrivals().stream()
                        .map(arrival -> new ObservedMessage.Arrival(
                                arrival.deadLetter(),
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
