package io.reprise.broker.ra.fake;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Overrides some methods of an SPI object. A subclass declares them as public methods; all other calls reach the target. */
abstract class Decorator<T> {
    final T target;
    private final Class<T> type;

    Decorator(Class<T> type, T target) {
        this.type = type;
        this.target = target;
    }

    final T proxy() {
        Map<Method, Method> overrides = new HashMap<>();
        for (Method method : getClass().getDeclaredMethods()) {
            if (Modifier.isPublic(method.getModifiers())) {
                overrides.put(overriddenBy(method), method);
            }
        }
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    }
                    Method override = overrides.get(method);
                    try {
                        return override == null ? method.invoke(target, arguments) : override.invoke(this, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                }));
    }

    private Method overriddenBy(Method override) {
        try {
            return type.getMethod(override.getName(), override.getParameterTypes());
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(override + " overrides no method of " + type.getName(), e);
        }
    }
}
