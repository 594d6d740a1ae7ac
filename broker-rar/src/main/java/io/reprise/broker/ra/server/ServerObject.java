package io.reprise.broker.ra.server;

import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An object of WildFly or Artemis, used by reflection so that the adapter links against neither. Failures are {@code IllegalStateException}s. */
public record ServerObject(@Nullable Object value) {

    /** Bounded by the members that the adapter names. */
    private static final Map<Member, List<Method>> METHODS = new ConcurrentHashMap<>();

    private static final Map<Member, Field> FIELDS = new ConcurrentHashMap<>();

    private record Member(Class<?> owner, String name) {
        List<Method> methods() {
            // A method is public, but its class may not be.
            List<Method> found = Stream.of(owner.getMethods())
                    .filter(method -> method.getName().equals(name))
                    .toList();
            found.forEach(Method::trySetAccessible);
            return found;
        }

        Field field() {
            Field found = Stream.<Class<?>>iterate(owner, Objects::nonNull, Class::getSuperclass)
                    .flatMap(type -> Stream.of(type.getDeclaredFields()))
                    .filter(field -> field.getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(owner.getName() + " has no field " + name));
            found.setAccessible(true);
            return found;
        }
    }

    /** Whether it has a public method of this name. */
    public boolean hasMethod(String name) {
        return Stream.of(as(Object.class).getClass().getMethods())
                .anyMatch(method -> method.getName().equals(name));
    }

    /** Calls the public method of this name that accepts the arguments. */
    public ServerObject call(String name, @Nullable Object... arguments) {
        Object target = as(Object.class);
        for (Method method : METHODS.computeIfAbsent(new Member(target.getClass(), name), Member::methods)) {
            if (method.getParameterCount() == arguments.length
                    && (arguments.length == 0 || accepts(method, arguments))) {
                return invoke(method, target, arguments);
            }
        }
        throw new IllegalStateException(target.getClass().getName() + " has no method " + name);
    }

    static boolean accepts(Executable method, @Nullable Object[] arguments) {
        Class<?>[] types = method.getParameterTypes();
        return types.length == arguments.length
                && IntStream.range(0, types.length)
                        .allMatch(i -> arguments[i] == null
                                ? !types[i].isPrimitive()
                                : MethodType.methodType(types[i])
                                        .wrap()
                                        .returnType()
                                        .isInstance(arguments[i]));
    }

    private static ServerObject invoke(Method method, Object target, @Nullable Object[] arguments) {
        try {
            return new ServerObject(method.invoke(target, arguments));
        } catch (ReflectiveOperationException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IllegalStateException(method.getName() + " failed: " + cause, cause);
        }
    }

    public ServerObject field(String name) {
        try {
            Field field = FIELDS.computeIfAbsent(new Member(as(Object.class).getClass(), name), Member::field);
            return new ServerObject(field.get(value));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Cannot read the field " + name + " of "
                            + as(Object.class).getClass().getName(),
                    e);
        }
    }

    public <T> T as(Class<T> type) {
        if (!type.isInstance(value)) {
            throw new IllegalStateException("Expected a " + type.getName() + ", found " + value);
        }
        return Objects.requireNonNull(type.cast(value));
    }

    public boolean isTrue() {
        return Boolean.TRUE.equals(value);
    }

    /** Returns the elements of a collection or stream. */
    public List<ServerObject> elements() {
        return values().stream().map(ServerObject::new).toList();
    }

    /** Like {@link #elements}, without wrapping them. */
    public Collection<?> values() {
        return value instanceof Stream<?> stream ? stream.toList() : (Collection<?>) as(Collection.class);
    }

    /** Returns the value as text, which is empty for null. */
    public String text() {
        return value == null ? "" : value.toString();
    }
}
