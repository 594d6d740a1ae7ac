package io.reprise.broker.web.semp;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Declares the name, type and value of each attribute of an API object in one place, so that its {@link Columns} and
 * its rows always agree. Thread-safe once all attributes are declared.
 *
 * @param <T> the object from which the values are read
 */
public final class AttributeTable<T> {
    private final List<String> parentAttributes;
    private final Map<String, Class<?>> types = new LinkedHashMap<>();
    private final Map<String, Function<T, ?>> readers = new LinkedHashMap<>();

    /** @param parentAttributes the leading attributes, which name the object's VPN and other parents */
    public AttributeTable(String... parentAttributes) {
        this.parentAttributes = List.of(parentAttributes);
        this.parentAttributes.forEach(name -> types.put(name, String.class));
    }

    public AttributeTable<T> text(String name, Function<T, String> reader) {
        return add(name, String.class, reader);
    }

    public AttributeTable<T> number(String name, ToLongFunction<T> reader) {
        return add(name, Long.class, reader::applyAsLong);
    }

    /** Declares a time, which is shown in Unix seconds. */
    public AttributeTable<T> time(String name, Function<T, Instant> reader) {
        return number(name, object -> reader.apply(object).getEpochSecond());
    }

    public AttributeTable<T> flag(String name, Predicate<T> reader) {
        return add(name, Boolean.class, reader::test);
    }

    public <V> AttributeTable<T> add(String name, Class<V> type, Function<T, V> reader) {
        types.put(name, type);
        readers.put(name, reader);
        return this;
    }

    public Columns columns() {
        return new Columns(types);
    }

    /** Returns the attributes in a new, mutable map. Takes one parent name for each of the parent attributes. */
    public Map<String, Object> read(T object, String... parentNames) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        for (int i = 0; i < parentAttributes.size(); i++) {
            attributes.put(parentAttributes.get(i), parentNames[i]);
        }
        readers.forEach((name, reader) -> attributes.put(name, reader.apply(object)));
        return attributes;
    }
}
