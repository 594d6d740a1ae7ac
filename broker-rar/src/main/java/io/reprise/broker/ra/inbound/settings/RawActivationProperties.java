package io.reprise.broker.ra.inbound.settings;

import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.Quantities;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The unparsed activation properties, with typed accessors. Problems and warnings are collected so that all can be
 * reported together. Each problem names the property, its value and the allowed values. Not thread-safe.
 */
public final class RawActivationProperties {
    private static final long MAX_MILLIS = Integer.MAX_VALUE;
    private static final Set<ActivationProperty> MAY_HOLD_SECRETS = EnumSet.of(
            ActivationProperty.PASSWORD,
            ActivationProperty.DLQ_PASSWORD,
            ActivationProperty.CONNECTION_PARAMETERS,
            ActivationProperty.JNDI_PARAMS);

    private final Map<ActivationProperty, String> values = new EnumMap<>(ActivationProperty.class);
    private final Map<ActivationProperty, String> written = new EnumMap<>(ActivationProperty.class);
    private final Set<ActivationProperty> fromSystem = EnumSet.noneOf(ActivationProperty.class);
    private final Set<String> problems = new LinkedHashSet<>();
    private final List<String> remarks = new ArrayList<>();

    public RawActivationProperties(Map<String, String> properties) {
        properties.forEach((name, value) -> ActivationProperty.named(name)
                .ifPresentOrElse(
                        property -> add(property, name, value), () -> remarks.add(name + " has no effect on Reprise")));
        values.forEach(this::checkSupport);
    }

    Set<String> problems() {
        return problems;
    }

    List<String> remarks() {
        return remarks;
    }

    public Optional<String> text(ActivationProperty property) {
        return Optional.ofNullable(values.get(property));
    }

    /** Like {@link #text}, but with the white space around the value, and also if it is blank. */
    Optional<String> asWritten(ActivationProperty property) {
        return Optional.ofNullable(written.get(property));
    }

    static String systemPropertyOf(ActivationProperty property) {
        return "reprise." + property.key();
    }

    /** Takes the value of a property that the bean does not set from the system properties. */
    void defaultToSystemProperty(ActivationProperty property) {
        String value = System.getProperty(systemPropertyOf(property), "").strip();
        if (!value.isEmpty() && values.putIfAbsent(property, value) == null) {
            fromSystem.add(property);
        }
    }

    /** Drops a property, if it is set, with a warning. */
    void ignore(ActivationProperty property, String reason) {
        String value = values.remove(property);
        if (value != null) {
            remarks.add(property.key() + " = '" + maskIfSecret(property, value) + "' is ignored: " + reason);
        }
    }

    /** Replaces a value that matches the regular expression, in any case, with a warning. */
    void replace(ActivationProperty property, String regex, String replacement) {
        String value = values.get(property);
        if (value != null && value.toLowerCase(Locale.ROOT).matches(regex)) {
            values.put(property, replacement);
            remarks.add(property.key() + " = '" + value + "' is treated as '" + replacement + "'");
        }
    }

    /** Like the other typed accessors, returns the declared default if the value is missing or invalid. */
    boolean flag(ActivationProperty property) {
        return flagIfSet(property).orElseGet(() -> Boolean.parseBoolean(defaultOf(property)));
    }

    Optional<Boolean> flagIfSet(ActivationProperty property) {
        return choiceIfSet(property).map(Boolean::valueOf);
    }

    int number(ActivationProperty property) {
        return numberIfSet(property).orElseGet(() -> defaultNumber(property));
    }

    static int defaultNumber(ActivationProperty property) {
        return Integer.parseInt(defaultOf(property));
    }

    Optional<Integer> numberIfSet(ActivationProperty property) {
        return parse(property, value -> {
            int number = Integer.parseInt(value);
            if (!property.declared().includes(number)) {
                throw new IllegalArgumentException("out of range");
            }
            return number;
        });
    }

    Duration duration(ActivationProperty property) {
        return parseOrDefault(property, value -> toDuration(property, value));
    }

    Optional<Duration> durationIfSet(ActivationProperty property) {
        return parse(property, value -> toDuration(property, value));
    }

    /** Parses a duration with a unit, or a plain number as a multiple of the declared unit. */
    private static Duration toDuration(ActivationProperty property, String value) {
        Duration duration = value.matches("[+-]?\\d+")
                ? property.declared().unit().multipliedBy(Long.parseLong(value))
                : Quantities.duration(value);
        if (duration.isNegative() || duration.toMillis() > MAX_MILLIS) {
            throw new IllegalArgumentException("out of range");
        }
        return duration;
    }

    /** Returns a keyword in its declared spelling. */
    String choice(ActivationProperty property) {
        return choiceIfSet(property).orElseGet(() -> defaultOf(property));
    }

    /** Ignores case, and accepts underscores in place of a keyword's hyphens. */
    Optional<String> choiceIfSet(ActivationProperty property) {
        return parse(
                property,
                value -> property.declared().choices().stream()
                        .filter(keyword ->
                                value.equalsIgnoreCase(keyword) || value.equalsIgnoreCase(keyword.replace('-', '_')))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("unknown")));
    }

    <T> T parseOrDefault(ActivationProperty property, Function<String, T> parser) {
        return parse(property, parser).orElseGet(() -> parser.apply(defaultOf(property)));
    }

    private static String defaultOf(ActivationProperty property) {
        String value = property.declared().defaultValue();
        if (value.isEmpty()) {
            throw new IllegalStateException(property.key() + " declares no default");
        }
        return value;
    }

    /** Parses a value by the rules of an endpoint attribute. */
    <T> Optional<T> attribute(ActivationProperty property, EndpointAttribute<T> attribute) {
        return parse(property, value -> {
            Attribute<T> declared = attribute.required(EndpointKind.QUEUE);
            T read = declared.read(declared.isQuantity(value) ? value : toJsonValue(value.toLowerCase(Locale.ROOT)));
            if (read == null) {
                throw new IllegalArgumentException("not an allowed value");
            }
            return read;
        });
    }

    private static Object toJsonValue(String text) {
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException notNumeric) {
            return text;
        }
    }

    public <T> Optional<T> parse(ActivationProperty property, Function<String, T> parser) {
        String value = values.get(property);
        if (value == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(parser.apply(value));
        } catch (BrokerException e) {
            addProblem(property, value, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException | DateTimeParseException | ArithmeticException e) {
            addProblem(property, value, "allowed: " + property.allowed());
        }
        return Optional.empty();
    }

    void addProblem(ActivationProperty property, String value, String allowed) {
        String name = fromSystem.contains(property) ? "system property " + systemPropertyOf(property) : property.key();
        problems.add(name + " = '" + maskIfSecret(property, value) + "': " + allowed);
    }

    private static String maskIfSecret(ActivationProperty property, String value) {
        return MAY_HOLD_SECRETS.contains(property) && !value.isEmpty() ? "***" : value;
    }

    void addConflict(ActivationProperty property, ActivationProperty other, String rule) {
        addProblem(
                property,
                values.getOrDefault(property, ""),
                "contradicts " + other.key() + " = '" + maskIfSecret(other, values.getOrDefault(other, "")) + "': "
                        + rule);
    }

    private void add(ActivationProperty property, String name, String rawValue) {
        written.put(property, rawValue);
        String value = rawValue.strip();
        if (value.isEmpty()) {
            return;
        }
        String previous = values.putIfAbsent(property, value);
        if (previous != null && !previous.equals(value)) {
            addProblem(
                    property,
                    value,
                    "given twice, also as '" + maskIfSecret(property, previous) + "'; allowed: one of " + property.key()
                            + " " + property.aliases());
        }
        if (!name.equals(property.key())) {
            remarks.add(name + " is interpreted as " + property.key());
        }
    }

    private void checkSupport(ActivationProperty property, String value) {
        switch (property.support()) {
            case LEGACY ->
                remarks.add(property.key() + " = '" + maskIfSecret(property, value) + "' has no effect on Reprise");
            case NOT_BUILT -> {
                if (!value.equalsIgnoreCase(property.defaultText())) {
                    addProblem(
                            property,
                            value,
                            "not supported by this version; allowed: " + property.allowed() + ". " + property.text());
                }
            }
            case BUILT -> {}
        }
    }
}
