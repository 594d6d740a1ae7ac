package io.reprise.broker.ra.server;

import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Creates objects of the server's Artemis. Class names are relative to its root package. Failures are {@code IllegalStateException}s. */
public record ArtemisClasses(ClassLoader loader) {
    private static final String ROOT_PACKAGE = "org.apache.activemq.artemis.";

    /** Returns a class of the server's Artemis client by its full name. Returns null for any other name, or without such a client. */
    public static @Nullable Class<?> ofServersClient(String className) {
        if (!className.startsWith(ROOT_PACKAGE) || !ServerServices.isInServer()) {
            return null;
        }
        try {
            return Class.forName(className, false, ServerServices.classLoader(ROOT_PACKAGE + "client"));
        } catch (ReflectiveOperationException absent) {
            return null;
        }
    }

    public Class<?> load(String name) {
        try {
            return Class.forName(ROOT_PACKAGE + name, true, loader);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Artemis has no class " + name, e);
        }
    }

    public ServerObject create(String name, @Nullable Object... arguments) {
        try {
            for (Constructor<?> constructor : load(name).getConstructors()) {
                if (ServerObject.accepts(constructor, arguments)) {
                    return new ServerObject(constructor.newInstance(arguments));
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create Artemis's " + name, e);
        }
        throw new IllegalStateException("Artemis's " + name + " has no suitable constructor");
    }

    public ServerObject simpleString(String text) {
        return create("api.core.SimpleString", text);
    }

    /** Returns a filter that can also select messages by their numbers, which no expression can. */
    public Object filterOf(Predicate<ServerObject> message) {
        return Proxy.newProxyInstance(
                loader,
                new Class<?>[] {load("core.filter.Filter")},
                (proxy, method, arguments) ->
                        method.getName().equals("match") ? message.test(new ServerObject(arguments[0])) : null);
    }
}
