package io.reprise.broker.web.management;

import io.reprise.broker.model.management.Statistic;
import java.lang.reflect.RecordComponent;
import java.util.Map;

/** Converts each component of a statistics record to an API attribute, so that none can be forgotten. */
public final class StatisticsAttributes {
    private StatisticsAttributes() {}

    /** Adds each component of the record. Numbers are converted to {@code Long}. */
    public static void addTo(Map<String, Object> attributes, Record statistics) {
        for (RecordComponent component : statistics.getClass().getRecordComponents()) {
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
