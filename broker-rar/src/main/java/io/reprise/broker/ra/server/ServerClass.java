package io.reprise.broker.ra.server;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/** A class of the server, for its static methods and for checks of its members. */
record ServerClass(Class<?> type) {
    static ServerClass of(String module, String name) throws ReflectiveOperationException {
        return new ServerClass(ServerServices.classLoader(module).loadClass(name));
    }

    /** Calls the public static method of this name that accepts the arguments. */
    ServerObject call(String name, Object... arguments) throws ReflectiveOperationException {
        for (Method method : type.getMethods()) {
            if (method.getName().equals(name) && ServerObject.accepts(method, arguments)) {
                return new ServerObject(method.invoke(null, arguments));
            }
        }
        throw new NoSuchMethodException(type.getName() + "." + name);
    }

    /** Requires each method to be public, or declared by this class. */
    ServerClass requireMethods(String... names) throws NoSuchMethodException {
        for (String name : names) {
            if (Stream.of(type.getMethods(), type.getDeclaredMethods())
                    .flatMap(Stream::of)
                    .map(Method::getName)
                    .noneMatch(name::equals)) {
                throw new NoSuchMethodException(type.getName() + "." + name);
            }
        }
        return this;
    }

    /** Returns the type of a field that this class must declare. */
    ServerClass requireField(String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return new ServerClass(field.getType());
    }
}
