package io.reprise.broker.model.settings;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Declares the settings of one kind of object. Validation, the JSON form and the reference pages under {@code docs/}
 * are derived from it. A list is filled during its owning class's initialisation, and is not changed afterwards.
 */
public final class AttributeList {
    private final String objectType;
    private final Map<String, Attribute<?>> byName = new LinkedHashMap<>();
    private final Map<String, String> unsupportedDefaults = new LinkedHashMap<>();

    /**
     * @param objectType the kind of object as named in error messages, e.g. {@code queue}
     */
    public AttributeList(String objectType) {
        this.objectType = objectType;
    }

    /**
     * Declares an attribute.
     *
     * @param name its JSON name
     * @param unit the unit of a numeric value; otherwise empty
     * @param text a one-sentence description
     */
    public <T> Attribute<T> declare(String name, AttributeType<T> type, String unit, T defaultValue, String text) {
        Attribute<T> attribute = new Attribute<>(byName.size(), name, type, unit, defaultValue, text);
        byName.put(name, attribute);
        return attribute;
    }

    /**
     * Declares a SEMP attribute that Reprise does not support. It is accepted at SEMP's default value, so that existing
     * tools work, and rejected at any other value.
     *
     * @param defaultText SEMP's default, as text
     */
    public void declareForeign(String name, String defaultText) {
        unsupportedDefaults.put(name, defaultText);
    }

    /** Returns SEMP's default for an attribute declared with {@link #declareForeign}; otherwise null. */
    @Nullable
    String foreignDefault(String name) {
        return unsupportedDefaults.get(name);
    }

    /** Returns all attributes in declaration order. */
    public Collection<Attribute<?>> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** Returns the attribute with this JSON name, or null. */
    public @Nullable Attribute<?> named(String name) {
        return byName.get(name);
    }

    /** Returns the kind of object as named in error messages. */
    public String ofWhat() {
        return objectType;
    }

    public AttributeValues defaults() {
        return new AttributeValues(
                this, byName.values().stream().map(Attribute::defaultValue).toArray());
    }

    /**
     * Reads the attributes from the system properties whose names start with the prefix.
     *
     * @throws InvalidSettingsException naming every unknown name and invalid value
     */
    public AttributeValues readProperties(String prefix, Map<?, ?> properties) {
        SystemProperties.addMembers(byName.keySet());
        Map<String, Object> values = new TreeMap<>();
        properties.forEach((key, value) -> {
            if (key instanceof String name && name.startsWith(prefix)) {
                values.put(name, parse(named(name), String.valueOf(value).strip()));
            }
        });
        List<AttributeProblem> problems = new ArrayList<>();
        AttributeValues read = defaults().with(values, problems);
        if (!problems.isEmpty()) {
            throw new InvalidSettingsException(
                    objectType, problems.stream().map(this::withSuggestion).toList());
        }
        return read;
    }

    private AttributeProblem withSuggestion(AttributeProblem problem) {
        String name = problem.attribute();
        String question = byName.containsKey(name) ? "" : SystemProperties.suggestionFor(name);
        return question.isEmpty()
                ? problem
                : new AttributeProblem(problem.code(), name, problem.value(), problem.allowed() + "." + question);
    }

    private static Object parse(@Nullable Attribute<?> attribute, String text) {
        AttributeType<?> type = attribute == null ? null : attribute.type();
        if (type instanceof AttributeType.Flag && text.matches("(?i)true|false")) {
            return Boolean.valueOf(text);
        }
        if (type instanceof AttributeType.Choice && type.read(text.toLowerCase(Locale.ROOT)) != null) {
            return text.toLowerCase(Locale.ROOT);
        }
        return type instanceof AttributeType.Whole && text.matches("[+-]?[0-9]{1,18}") ? Long.valueOf(text) : text;
    }
}
