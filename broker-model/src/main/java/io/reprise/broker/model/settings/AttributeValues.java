package io.reprise.broker.model.settings;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.format.FormatLevel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A valid value for each attribute of an {@link AttributeList}. Immutable. */
public final class AttributeValues {
    private final AttributeList list;
    private final Object[] values;
    private final Set<String> unset;

    AttributeValues(AttributeList list, Object[] values) {
        this(list, values, Set.of());
    }

    private AttributeValues(AttributeList list, Object[] values, Set<String> unset) {
        this.list = list;
        this.values = values;
        this.unset = Set.copyOf(unset);
    }

    /** Returns the attributes that nobody has set, and whose value the engine may therefore replace. Setting one removes it from here. {@link #equals} ignores this. */
    public Set<String> unset() {
        return unset;
    }

    /** Returns the same values, with exactly these attributes {@link #unset}. */
    public AttributeValues withUnset(Set<String> names) {
        return new AttributeValues(list, values, names);
    }

    public AttributeList declaration() {
        return list;
    }

    /**
     * Returns a copy with the attributes of a JSON object applied.
     *
     * @param change values are Boolean, Number or String
     * @throws InvalidSettingsException listing every attribute that is unknown or out of range
     */
    public AttributeValues with(Map<String, ?> change) {
        List<AttributeProblem> problems = new ArrayList<>();
        AttributeValues changed = with(change, problems);
        if (!problems.isEmpty()) {
            throw new InvalidSettingsException(list.ofWhat(), problems);
        }
        return changed;
    }

    /** Like {@link #with(Map)}, but adds invalid attributes to {@code problems} instead of throwing. */
    public AttributeValues with(Map<String, ?> change, List<AttributeProblem> problems) {
        Object[] changed = values.clone();
        change.forEach((name, json) -> {
            Attribute<?> attribute = list.named(name);
            Object value = attribute == null ? null : attribute.read(json);
            String foreignDefault = list.foreignDefault(name);
            if (attribute != null && value != null) {
                changed[attribute.index()] = value;
            } else if (foreignDefault == null) {
                problems.add(problem(attribute, name, json));
            } else if (!SempDefaults.matches(foreignDefault, json)) {
                problems.add(new AttributeProblem(
                        ErrorCode.NOT_SUPPORTED,
                        name,
                        json,
                        foreignDefault.isEmpty() ? "empty or absent" : foreignDefault));
            }
        });
        Set<String> stillUnset = new HashSet<>(unset);
        stillUnset.removeAll(change.keySet());
        return new AttributeValues(list, changed, stillUnset);
    }

    private AttributeProblem problem(@Nullable Attribute<?> attribute, String name, @Nullable Object json) {
        String allowed = attribute == null
                ? "only attributes of a " + list.ofWhat()
                : attribute.allowed()
                        + attribute.quantityHint(json)
                        + ErrorText.quotesHint(json, literal -> attribute.read(literal) != null);
        Object displayedValue = attribute != null && attribute.isSecret() ? ErrorText.HIDDEN : json;
        return new AttributeProblem(ErrorCode.INVALID_PARAMETER, name, displayedValue, allowed);
    }

    /** Returns a copy with one attribute changed. Throws {@link InvalidSettingsException} if it is out of range. */
    public <T> AttributeValues with(Attribute<T> attribute, T value) {
        return with(Map.of(attribute.name(), attribute.write(value)));
    }

    /** Returns the value of an attribute, which must belong to this object's list. */
    @SuppressWarnings("unchecked") // each element is filled with a value of its attribute's own type
    public <T> T get(Attribute<T> attribute) {
        return (T) values[attribute.index()];
    }

    /** Returns the starting point for a full replacement: the defaults, with the current secrets kept. */
    public AttributeValues withoutSettings() {
        Object[] resetValues = list.defaults().values;
        list.all().stream()
                .filter(Attribute::isSecret)
                .forEach(secret -> resetValues[secret.index()] = values[secret.index()]);
        return new AttributeValues(list, resetValues);
    }

    /** Returns the JSON form without secrets, in declaration order. */
    public Map<String, Object> toMap() {
        Map<String, Object> result = toStoredMap();
        list.all().stream().filter(Attribute::isSecret).forEach(secret -> result.remove(secret.name()));
        return result;
    }

    /** Returns the JSON form including secrets. Use it only for writing to the database. */
    public Map<String, Object> toStoredMap() {
        Map<String, Object> result = new LinkedHashMap<>();
        list.all().forEach(attribute -> put(result, attribute));
        return result;
    }

    /** Returns the names of the attributes that are not stored, because older brokers reject them and they have their defaults. */
    public List<String> unusedNewAttributes() {
        return list.all().stream()
                .filter(attribute -> attribute.level() != FormatLevel.OLDEST && isDefault(attribute))
                .map(Attribute::name)
                .toList();
    }

    /** Throws as {@link FormatLevel#require} does if a value needs a higher level. */
    public void requireWritable(FormatLevel level) {
        for (Attribute<?> attribute : list.all()) {
            if (!isDefault(attribute)) {
                level.require(attribute.level(), "The attribute " + attribute.name());
                if (get(attribute) instanceof Enum<?> choice) {
                    level.require(FormatLevel.ofConstant(choice), "This value of " + attribute.name());
                }
            }
        }
    }

    private boolean isDefault(Attribute<?> attribute) {
        return get(attribute).equals(attribute.defaultValue());
    }

    private <T> void put(Map<String, Object> map, Attribute<T> attribute) {
        map.put(attribute.name(), attribute.write(get(attribute)));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AttributeValues that && list == that.list && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return list.ofWhat() + " " + toMap();
    }
}
