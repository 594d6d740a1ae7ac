package io.reprise.broker.it.junit.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the text that assertions compare with: {@code {patient=Anna}} for a map, {@code [Anna, 5]} for a list, and {@code
 * Result[patient=Anna]} for an application's object. An object's {@code toString} may leave fields out, so the fields are read instead.
 */
final class BodyText {
    private static final int MAX_REPORTED_CHARACTERS = 200;

    /** The application's objects that have been written. Each is written once, so that cycles end. */
    private final Set<Object> written = Collections.newSetFromMap(new IdentityHashMap<>());

    private BodyText() {}

    static String of(@Nullable Object body) {
        return body == null ? "" : new BodyText().text(body);
    }

    static String shortened(String text) {
        return text.length() > MAX_REPORTED_CHARACTERS ? text.substring(0, MAX_REPORTED_CHARACTERS) + "…" : text;
    }

    private String text(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return new String(bytes, UTF_8);
        }
        if (value instanceof char[] characters) {
            return new String(characters);
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
                    .sorted()
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof Collection<?> items) {
            return list(items.stream().map(this::text));
        }
        if (value != null && value.getClass().isArray()) {
            return list(IntStream.range(0, Array.getLength(value)).mapToObj(i -> text(Array.get(value, i))));
        }
        return value == null || value instanceof Enum || isOfPlatform(value.getClass())
                ? String.valueOf(value)
                : value.getClass().getSimpleName() + (written.add(value) ? list(fields(value).stream()) : "[…]");
    }

    private static String list(Stream<String> items) {
        return items.collect(Collectors.joining(", ", "[", "]"));
    }

    private static boolean isOfPlatform(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    private List<String> fields(Object object) {
        List<String> fields = new ArrayList<>();
        Class<?> type = object.getClass();
        for (; !isOfPlatform(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    fields.add(field.getName() + "=" + text(read(field, object)));
                }
            }
        }
        if (type != Object.class && type != Record.class) {
            fields.add(object.toString());
        }
        return fields;
    }

    private static @Nullable Object read(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException | InaccessibleObjectException e) {
            throw new Body.UnreadableException("the field " + field + " is not accessible", e);
        }
    }
}
