package io.reprise.broker.it.junit.driver;

import java.io.Serializable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects messages that meet all of the conditions. */
public record MessageFilter(List<Condition> conditions) implements Serializable {
    public static final MessageFilter ANY = new MessageFilter(List.of());

    public enum Field {
        BODY,
        BODY_PART,
        CORRELATION_ID,
        PROPERTY,
        /** A topic filter that the message was published to. */
        TOPIC,
        /** An endpoint that the message arrived on. Its other arrivals are left out. */
        ENDPOINT
    }

    /** @param name the name of the property; empty for the other fields */
    public record Condition(Field field, String name, Object value) implements Serializable {
        @Override
        public String toString() {
            String quoted = value instanceof String ? "'" + value + "'" : value.toString();
            return switch (field) {
                case BODY -> " with the body " + quoted;
                case BODY_PART -> " with a body that contains " + quoted;
                case CORRELATION_ID -> " with the correlation id " + quoted;
                case PROPERTY -> " with " + name + " = " + quoted;
                case TOPIC -> " on the topic " + quoted;
                case ENDPOINT -> " on " + quoted;
            };
        }
    }

    public MessageFilter and(Field field, String name, Object value) {
        return new MessageFilter(Stream.concat(conditions.stream(), Stream.of(new Condition(field, name, value)))
                .toList());
    }

    /** Returns a filter for the same content, wherever it went. */
    public MessageFilter anywhere() {
        return new MessageFilter(conditions.stream()
                .filter(condition -> condition.field() != Field.TOPIC && condition.field() != Field.ENDPOINT)
                .toList());
    }

    public boolean hasBodyCondition() {
        return values(Field.BODY).findAny().isPresent()
                || values(Field.BODY_PART).findAny().isPresent();
    }

    /** @throws Body.UnreadableException if the answer depends on a body that cannot be read */
    public boolean selects(Body body) {
        if (!hasBodyCondition()) {
            return true;
        }
        Object value = body.value();
        String text = BodyText.of(value);
        return values(Field.BODY).allMatch(whole -> value != null && text.equals(whole))
                && values(Field.BODY_PART).allMatch(text::contains);
    }

    public Stream<String> endpoints() {
        return values(Field.ENDPOINT);
    }

    public Stream<String> values(Field field) {
        return conditions.stream()
                .filter(condition -> condition.field() == field)
                .map(condition -> condition.value().toString());
    }

    @Override
    public String toString() {
        return "a message" + conditions.stream().map(Condition::toString).collect(Collectors.joining());
    }
}
