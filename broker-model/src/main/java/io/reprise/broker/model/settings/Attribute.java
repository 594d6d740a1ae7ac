package io.reprise.broker.model.settings;

import io.reprise.broker.model.format.FormatLevel;
import org.jspecify.annotations.Nullable;

/** A setting with values of type T, declared in an {@link AttributeList}. Immutable; compared by identity. */
public final class Attribute<T> {
    private final int index;
    private final String name;
    private final AttributeType<T> type;
    private final String unit;
    private final T defaultValue;
    private final String text;
    private FormatLevel level = FormatLevel.OLDEST;
    private boolean zeroUnlimited;

    Attribute(int index, String name, AttributeType<T> type, String unit, T defaultValue, String text) {
        this.index = index;
        this.name = name;
        this.type = type;
        this.unit = unit;
        this.defaultValue = defaultValue;
        this.text = text;
    }

    /** Declares the format level from which a value other than the default can be stored. Part of the declaration: do not call it later. */
    public Attribute<T> since(FormatLevel first) {
        level = first;
        return this;
    }

    /** Declares that this is a limit, which 0 switches off. Part of the declaration: do not call it later. */
    public Attribute<T> unlimitedAtZero() {
        zeroUnlimited = true;
        return this;
    }

    public boolean isUnlimitedAtZero() {
        return zeroUnlimited;
    }

    public FormatLevel level() {
        return level;
    }

    /** Returns the position in the declaring list. */
    int index() {
        return index;
    }

    /** Returns the JSON name. */
    public String name() {
        return name;
    }

    public AttributeType<T> type() {
        return type;
    }

    public T defaultValue() {
        return defaultValue;
    }

    /** Returns whether the value must never be shown. */
    public boolean isSecret() {
        return type instanceof AttributeType.Secret;
    }

    /** Returns a one-sentence description. */
    public String text() {
        return text;
    }

    /** Returns the unit of the values; empty if they have none. */
    public String unit() {
        return unit;
    }

    /** Describes the allowed values and their unit, for error messages and the manual. */
    public String allowed() {
        return type.allowed() + (unit.isEmpty() ? "" : " " + unit);
    }

    /** Converts a JSON value (Boolean, Number or String). Returns null if it is not an allowed value. */
    public @Nullable T read(@Nullable Object json) {
        if (!isQuantity(json)) {
            return type.read(json);
        }
        try {
            return type.read(Quantities.in(unit, String.valueOf(json)));
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }

    /** Whether this is a duration or a size, and the value is written with a unit. */
    public boolean isQuantity(@Nullable Object json) {
        return json instanceof String text
                && Quantities.isUnit(unit)
                && text.strip().matches("\\d.*[A-Za-z]|[Pp][Tt\\d].+");
    }

    /** Returns a clause that says how a value with a unit was understood; empty for other values. */
    String quantityHint(@Nullable Object json) {
        try {
            return isQuantity(json) ? " (this is " + Quantities.in(unit, String.valueOf(json)) + " " + unit + ")" : "";
        } catch (IllegalArgumentException invalid) {
            return " (" + invalid.getMessage() + ")";
        }
    }

    /** Converts a value to JSON: Boolean, Long or String. */
    public Object write(T value) {
        return type.write(value);
    }

    @Override
    public String toString() {
        return name;
    }
}
