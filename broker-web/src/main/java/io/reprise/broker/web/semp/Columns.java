package io.reprise.broker.web.semp;

import io.reprise.broker.model.management.Statistic;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The attribute names and value types of the objects in a collection. A type is Boolean, Long, String, or Object for a
 * value that can be a number or a keyword. The order is that of the JSON output. Immutable.
 */
public record Columns(Map<String, Class<?>> types) {
    public Columns {
        types = new LinkedHashMap<>(types);
    }

    public static Columns none() {
        return new Columns(Map.of());
    }

    public Columns and(String name, Class<?> type) {
        return and(new Columns(Map.of(name, type)));
    }

    public Columns and(Columns more) {
        Map<String, Class<?>> extended = new LinkedHashMap<>(types);
        extended.putAll(more.types);
        return new Columns(extended);
    }

    /** Returns a copy with a column for each sample, of the sample value's type. */
    public Columns andTypesOf(Map<String, Object> samples) {
        Map<String, Class<?>> extended = new LinkedHashMap<>(types);
        samples.forEach((name, value) -> extended.put(name, value.getClass()));
        return new Columns(extended);
    }

    public Columns and(List<Statistic> statistics) {
        Map<String, Class<?>> extended = new LinkedHashMap<>(types);
        statistics.forEach(statistic -> extended.put(statistic.attribute(), Long.class));
        return new Columns(extended);
    }

    /** Returns a copy with a column for each component of a statistics record. */
    public Columns andComponentsOf(Class<? extends Record> recordType) {
        Columns result = this;
        for (RecordComponent component : recordType.getRecordComponents()) {
            result = result.and(component.getName(), type(component));
        }
        return result;
    }

    private static Class<?> type(RecordComponent component) {
        if (component.getType() == boolean.class) {
            return Boolean.class;
        }
        return component.getType() == String.class ? String.class : Long.class;
    }

    public Set<String> names() {
        return types.keySet();
    }

    @Nullable
    Class<?> type(String name) {
        return types.get(name);
    }
}
