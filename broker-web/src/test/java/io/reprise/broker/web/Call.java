package io.reprise.broker.web;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One call from the web module to the engine, as recorded by a {@link Spy}. Thread-safe. */
public final class Call {
    private final Object target;
    private final Method method;
    private final Object[] arguments;
    private volatile @Nullable Object result;
    private volatile boolean returned;

    Call(Object target, Method method, Object[] arguments) {
        this.target = target;
        this.method = method;
        this.arguments = arguments;
    }

    /** The engine's object that was called. */
    public Object target() {
        return target;
    }

    public String name() {
        return method.getName();
    }

    public List<Object> arguments() {
        return List.of(arguments);
    }

    /** The first argument of the given type. */
    public <T> T argument(Class<T> type) {
        return type.cast(
                Stream.of(arguments).filter(type::isInstance).findFirst().orElseThrow());
    }

    /** False while the call runs, and if it threw. */
    public boolean hasReturned() {
        return returned;
    }

    public <T> T result(Class<T> type) {
        return type.cast(Objects.requireNonNull(result));
    }

    /** Passes the call on to the engine. */
    public @Nullable Object proceed() throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }

    void returned(@Nullable Object value) {
        result = value;
        returned = true;
    }

    @Override
    public String toString() {
        return name() + arguments();
    }
}
