package io.reprise.broker.ra.artemis;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An object of WildFly or Artemis, used by reflection so that the adapter links against neither. Failures are {@code IllegalStateException}s. */
record ServerObject(@Nullable Object value) {

    /** Calls the public method of this name that accepts the arguments. */
    ServerObject call(String name, Object... arguments) {
        Object target = as(Object.class);
        for (Method method : target.getClass().getMethods()) {
            Class<?>[] types = method.getParameterTypes();
            if (method.getName().equals(name)
                    && types.length == arguments.length
                    && IntStream.range(0, types.length).allMatch(i -> types[i].isInstance(arguments[i]))) {
                return invoke(method, target, arguments);
            }
        }
        throw new IllegalStateException(target.getClass().getName() + " has no method " + name);
    }

    private static ServerObject invoke(Method method, Object target, Object[] arguments) {
        try {
            // The method is public, but its class may not be.
            method.trySetAccessible();
            return new ServerObject(method.invoke(target, arguments));
        } catch (ReflectiveOperationException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IllegalStateException(method.getName() + " failed: " + cause, cause);
        }
    }

    ServerObject field(String name) {
        try {
            Field field = as(Object.class).getClass().getDeclaredField(name);
            field.setAccessible(true);
            return new ServerObject(field.get(value));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Cannot read the field " + name + " of "
                            + as(Object.class).getClass().getName(),
                    e);
        }
    }

    <T> T as(Class<T> type) {
        if (!type.isInstance(value)) {
            throw new IllegalStateException("Expected a " + type.getName() + ", found " + value);
        }
        return Objects.requireNonNull(type.cast(value));
    }

    boolean isTrue() {
        return Boolean.TRUE.equals(value);
    }

    /** Returns the elements of a collection or stream. */
    List<ServerObject> elements() {
        Stream<?> all = value instanceof Stream<?> stream ? stream : ((Collection<?>) as(Collection.class)).stream();
        return all.map(ServerObject::new).toList();
    }

    /** Returns the value as text, which is empty for null. */
    String text() {
        return value == null ? "" : value.toString();
    }
}
