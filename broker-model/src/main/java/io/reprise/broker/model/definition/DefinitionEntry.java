package io.reprise.broker.model.definition;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.settings.InvalidSettingsException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object of a definitions document during parsing. The {@code take} methods remove the known attributes, so any
 * that remain at the end are unknown. Not thread-safe.
 */
final class DefinitionEntry {
    private final String location;
    private final Map<String, @Nullable Object> remaining;
    private final List<DefinitionProblem> problems;
    private boolean valid = true;

    /**
     * @param location names the object in errors, e.g. {@code queue 'orders' of VPN 'default'}
     */
    DefinitionEntry(String location, Map<?, ?> json, List<DefinitionProblem> problems) {
        this.location = location;
        this.remaining = new LinkedHashMap<>();
        this.problems = problems;
        json.forEach((name, value) -> remaining.put(String.valueOf(name), value));
    }

    boolean isValid() {
        return valid;
    }

    void addProblem(ErrorCode code, String text) {
        valid = false;
        problems.add(new DefinitionProblem(code, location + ": " + text));
    }

    /** Runs a validation, and records its exception as a problem. */
    void check(Runnable check) {
        try {
            check.run();
        } catch (BrokerException refusal) {
            addProblem(refusal.code(), String.valueOf(refusal.getMessage()));
        }
    }

    @Nullable
    Object take(String attribute) {
        return remaining.remove(attribute);
    }

    /** Removes and returns the entry's name. Records a problem and returns null if the name is missing or invalid. */
    @Nullable
    String takeName(String attribute, Consumer<String> rule) {
        Object value = remaining.remove(attribute);
        if (value == null) {
            addProblem(ErrorCode.MISSING_PARAMETER, attribute + " is missing");
            return null;
        }
        if (!(value instanceof String name)) {
            addProblem(
                    ErrorCode.INVALID_PARAMETER,
                    attribute + " = " + ErrorText.value(attribute, value) + "; allowed: text");
            return null;
        }
        check(() -> rule.accept(name));
        return valid ? name : null;
    }

    /** Removes a list attribute and returns its entries; empty if the attribute is absent. */
    List<DefinitionEntry> takeList(String attribute) {
        Object value = remaining.remove(attribute);
        List<DefinitionEntry> entries = new ArrayList<>();
        if (value instanceof List<?> list) {
            for (Object item : list) {
                String itemLocation = attribute + "[" + entries.size() + "] of " + location;
                if (item instanceof Map<?, ?> json) {
                    entries.add(new DefinitionEntry(itemLocation, json, problems));
                } else {
                    addProblem(
                            ErrorCode.INVALID_PARAMETER,
                            itemLocation + " = " + ErrorText.value(attribute, item) + "; allowed: an object");
                }
            }
        } else if (value != null) {
            addProblem(
                    ErrorCode.INVALID_PARAMETER,
                    attribute + " = " + ErrorText.value(attribute, value) + "; allowed: a list");
        }
        return entries;
    }

    /** Returns a copy of this entry with a more specific location, for use once its name is known. */
    DefinitionEntry withLocation(String label) {
        return new DefinitionEntry(label, remaining, problems);
    }

    /** Reads the remaining attributes as settings. Records the problems and returns null if they are invalid. */
    <S> @Nullable S takeSettings(Function<Map<String, @Nullable Object>, S> reader) {
        try {
            return reader.apply(remaining);
        } catch (InvalidSettingsException invalid) {
            invalid.problems().forEach(each -> addProblem(each.code(), each.text()));
            return null;
        }
    }

    /** Returns a view of the attributes not yet taken, which in the end are the settings. */
    Map<String, @Nullable Object> remaining() {
        return Collections.unmodifiableMap(remaining);
    }

    void rejectUnknownAttributes() {
        remaining.forEach((name, value) -> addProblem(
                ErrorCode.INVALID_PARAMETER,
                name + " = " + ErrorText.value(name, value) + "; allowed: only known attributes"));
    }
}
