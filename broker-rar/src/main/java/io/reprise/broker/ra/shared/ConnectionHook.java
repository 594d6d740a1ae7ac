package io.reprise.broker.ra.shared;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Reports each connection that a non-XA datasource of WildFly hands out. It takes the place of the datasource's connection listener, and
 * passes every call on to a configured one [WILDFLY.md 52]. A datasource has at most one hook, which leaves with its last subscriber.
 * Thread-safe.
 */
final class ConnectionHook implements InvocationHandler {
    private static final String NON_XA_FACTORY = "org.jboss.jca.adapters.jdbc.local.LocalManagedConnectionFactory";

    private final Object factory;
    private final Field listenerField;
    private final @Nullable Object configured;
    private final Set<Subscriber> subscribers = new CopyOnWriteArraySet<>();

    interface Subscriber {
        /** Called on the application's thread, after the connection has joined that thread's transaction. */
        void handedOut(Connection connection) throws SQLException;
    }

    private ConnectionHook(Object factory, Field listenerField, @Nullable Object configured) {
        this.factory = factory;
        this.listenerField = listenerField;
        this.configured = configured;
    }

    /** Returns null for any other kind of datasource. Subscribing twice has no effect. */
    static @Nullable ConnectionHook subscribe(DataSource dataSource, Subscriber subscriber)
            throws ReflectiveOperationException {
        Object factory = partOf(dataSource, "mcf");
        for (Class<?> type = factory.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(NON_XA_FACTORY)) {
                synchronized (factory) {
                    ConnectionHook hook = findOrInstall(factory, type.getSuperclass());
                    hook.subscribers.add(subscriber);
                    return hook;
                }
            }
        }
        return null;
    }

    /** Returns a field of IronJacamar's datasource, which WildFly wraps; for any other datasource, some other object. */
    static Object partOf(DataSource dataSource, String fieldName) throws IllegalAccessException {
        return unwrap(unwrap(dataSource, "delegate"), fieldName);
    }

    private static Object unwrap(Object wrapper, String fieldName) throws IllegalAccessException {
        for (Field field : wrapper.getClass().getDeclaredFields()) {
            if (field.getName().equals(fieldName) && field.trySetAccessible()) {
                return Objects.requireNonNullElse(field.get(wrapper), wrapper);
            }
        }
        return wrapper;
    }

    private static ConnectionHook findOrInstall(Object factory, Class<?> type) throws ReflectiveOperationException {
        // The getter loads a configured listener on first use.
        Method getter = type.getDeclaredMethod("getConnectionListenerPlugin");
        getter.setAccessible(true);
        Object current = getter.invoke(factory);
        if (current instanceof Proxy && Proxy.getInvocationHandler(current) instanceof ConnectionHook installed) {
            return installed;
        }
        Field field = type.getDeclaredField("connectionListenerPlugin");
        field.setAccessible(true);
        ConnectionHook hook = new ConnectionHook(factory, field, current);
        field.set(factory, Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {field.getType()}, hook));
        return hook;
    }

    void unsubscribe(Subscriber subscriber) throws ReflectiveOperationException {
        synchronized (factory) {
            if (subscribers.remove(subscriber) && subscribers.isEmpty()) {
                listenerField.set(factory, configured);
            }
        }
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this, arguments);
        }
        try {
            return configured == null ? null : method.invoke(configured, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        } finally {
            if (method.getName().equals("activated")) {
                for (Subscriber subscriber : subscribers) {
                    subscriber.handedOut((Connection) arguments[0]);
                }
            }
        }
    }
}
