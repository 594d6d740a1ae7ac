package io.reprise.broker.web.management;

import io.reprise.broker.model.management.Statistic;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;

/** Converts each component of a statistics record to an API attribute, so that none can be forgotten. */
public final class StatisticsAttributes {
    /** {@link Class#getRecordComponents} builds its result anew on each call. */
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private StatisticsAttributes() {}

    /** Adds each component of the record. Numbers are converted to {@code Long}. */
    public static void addTo(Map<String, Object> attributes, Record statistics) {
        for (RecordComponent component : COMPONENTS.get(statistics.getClass())) {
            Object value = read(component, statistics);
            attributes.put(component.getName(), value instanceof Number number ? number.longValue() : value);
        }
    }

    public static void addTo(Map<String, Object> attributes, Map<Statistic, Long> statistics) {
        statistics.forEach((statistic, value) -> attributes.put(statistic.attribute(), value));
    }

    private static Object read(RecordComponent component, Record statistics) {
        try {
            return component.getAccessor().invoke(statistics);
        } catch (ReflectiveOperationException unreadable) {
            throw new IllegalStateException(statistics.getClass() + "." + component.getName(), unreadable);
        }
    }
}
