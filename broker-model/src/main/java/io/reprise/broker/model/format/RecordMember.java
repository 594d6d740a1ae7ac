package io.reprise.broker.model.format;

import io.reprise.broker.model.forwarding.SinceLevel;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A record component with its format level. Below that level it is not written, and readers take its empty value.
 *
 * @param optional see {@link SinceLevel#optional}
 * @param emptyValue zero, false, an empty string or container, or null if the type has no such value or is nullable
 */
public record RecordMember(
        Method accessor,
        FormatLevel level,
        boolean optional,
        @Nullable Object emptyValue) {

    private static final Map<Class<?>, Object> EMPTY_VALUES = Map.of(
            boolean.class,
            false,
            int.class,
            0,
            long.class,
            0L,
            String.class,
            "",
            List.class,
            List.of(),
            Set.class,
            Set.of(),
            Map.class,
            Map.of(),
            Optional.class,
            Optional.empty(),
            OptionalLong.class,
            OptionalLong.empty(),
            Duration.class,
            Duration.ZERO);

    /** Returns the members of a record class in declaration order. */
    public static List<RecordMember> allOf(Class<?> type) {
        return Stream.of(type.getRecordComponents()).map(RecordMember::of).toList();
    }

    private static RecordMember of(RecordComponent component) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        SinceLevel since = component.getAnnotation(SinceLevel.class);
        return new RecordMember(
                accessor,
                FormatLevel.of(component),
                since != null && since.optional(),
                since == null ? null : emptyValueOf(component));
    }

    private static @Nullable Object emptyValueOf(RecordComponent component) {
        Class<?> type = component.getType();
        if (component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
            return null;
        }
        return type.isArray() ? Array.newInstance(type.getComponentType(), 0) : EMPTY_VALUES.get(type);
    }

    public @Nullable Object valueIn(Object owner) {
        try {
            return accessor.invoke(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + accessor, e);
        }
    }

    /** Throws as {@link FormatLevel#require} does if the current level lacks this member, and its value is not empty. */
    public void requireWritable(Object owner, FormatLevel current) {
        if (!current.allows(level) && !Objects.deepEquals(valueIn(owner), emptyValue)) {
            current.require(
                    level,
                    "'" + accessor.getName() + "' of a " + owner.getClass().getSimpleName());
        }
    }
}
