package io.reprise.broker.ra.server;

import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Reports each connection that a datasource of WildFly or Agroal hands out [WILDFLY.md 52]. It takes the place of WildFly's
 * connection listener, and passes every call on to a configured one. In Agroal it is one more interceptor. A datasource has at most one
 * hook, which leaves with its last subscriber. Thread-safe.
 */
public final class ConnectionHook implements InvocationHandler {
    private static final String FACTORY = "org.jboss.jca.adapters.jdbc.BaseWrapperManagedConnectionFactory";
    private static final String XA_PACKAGE = "org.jboss.jca.adapters.jdbc.xa";
    private static final String AGROAL_POOL = "io.agroal.pool.ConnectionPool";
    private static final Set<String> HANDING_OUT = Set.of("activated", "onConnectionAcquire");

    private final Object lock;
    private final Removal removal;
    private final @Nullable Object configured;
    private final Set<Subscriber> subscribers = new CopyOnWriteArraySet<>();

    /** The driver's own connection. The reference is weak, because the server's threads outlive a datasource. */
    @SuppressWarnings("ThreadLocalUsage") // one for each datasource
    private final ThreadLocal<WeakReference<Connection>> lastHandedOut = new ThreadLocal<>();

    public enum State {
        WORKING,
        BROKEN,
        ABSENT
    }

    public interface Subscriber {
        /** Called on the application's thread, after the connection has joined that thread's transaction. */
        void handedOut(Connection connection) throws SQLException;
    }

    private interface Removal {
        void run() throws ReflectiveOperationException;
    }

    private ConnectionHook(Object lock, Removal removal, @Nullable Object configured) {
        this.lock = lock;
        this.removal = removal;
        this.configured = configured;
    }

    /** Returns null for any other kind of datasource. Subscribing twice has no effect. */
    public static @Nullable ConnectionHook subscribe(DataSource dataSource, Subscriber subscriber)
            throws ReflectiveOperationException {
        Object pool = unwrap(dataSource, "connectionPool");
        if (pool.getClass().getName().equals(AGROAL_POOL)) {
            synchronized (pool) {
                ConnectionHook hook = findOrIntercept(pool);
                hook.subscribers.add(subscriber);
                return hook;
            }
        }
        Object factory = partOf(dataSource, "mcf");
        for (Class<?> type = factory.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(FACTORY)) {
                synchronized (factory) {
                    ConnectionHook hook = findOrInstall(factory, type);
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
        if (isHook(current)) {
            return (ConnectionHook) Proxy.getInvocationHandler(current);
        }
        Field field = type.getDeclaredField("connectionListenerPlugin");
        field.setAccessible(true);
        ConnectionHook hook = new ConnectionHook(factory, () -> field.set(factory, current), current);
        field.set(factory, Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {field.getType()}, hook));
        return hook;
    }

    private static ConnectionHook findOrIntercept(Object pool) throws ReflectiveOperationException {
        Optional<?> installed =
                interceptors(pool).filter(ConnectionHook::isHook).findAny();
        if (installed.isPresent()) {
            return (ConnectionHook) Proxy.getInvocationHandler(installed.get());
        }
        Method setter = pool.getClass().getMethod("setPoolInterceptors", Collection.class);
        Removal removal = () -> setter.invoke(
                pool, interceptors(pool).filter(other -> !isHook(other)).toList());
        ConnectionHook hook = new ConnectionHook(pool, removal, null);
        ClassLoader loader = pool.getClass().getClassLoader();
        Class<?>[] types = {loader.loadClass("io.agroal.api.AgroalPoolInterceptor")};
        setter.invoke(
                pool,
                Stream.concat(interceptors(pool), Stream.of(Proxy.newProxyInstance(loader, types, hook)))
                        .toList());
        return hook;
    }

    /** Agroal's getter fails while there are none. */
    private static Stream<?> interceptors(Object pool) throws IllegalAccessException {
        return unwrap(pool, "interceptors") instanceof Collection<?> all ? all.stream() : Stream.empty();
    }

    private static boolean isHook(@Nullable Object listener) {
        return listener instanceof Proxy && Proxy.getInvocationHandler(listener) instanceof ConnectionHook;
    }

    /** False for Agroal, which does not tell. */
    public boolean isXa() {
        return lock.getClass().getPackageName().equals(XA_PACKAGE);
    }

    public void forgetConnection() {
        lastHandedOut.remove();
    }

    /** Returns the state of the calling thread's last connection, without using it. The driver closes one that it finds broken. */
    public State lastConnection() {
        WeakReference<Connection> last = lastHandedOut.get();
        if (last == null) {
            return State.ABSENT;
        }
        Connection connection = last.get();
        try {
            return connection == null || connection.isClosed() ? State.BROKEN : State.WORKING;
        } catch (SQLException e) {
            return State.BROKEN;
        }
    }

    public void unsubscribe(Subscriber subscriber) throws ReflectiveOperationException {
        synchronized (lock) {
            if (subscribers.remove(subscriber) && subscribers.isEmpty()) {
                removal.run();
            }
        }
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this, arguments);
        }
        if (method.getName().equals("getPriority")) {
            return 0;
        }
        try {
            return configured == null ? null : method.invoke(configured, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        } finally {
            if (HANDING_OUT.contains(method.getName())) {
                Connection connection = (Connection) arguments[0];
                lastHandedOut.set(new WeakReference<>(connection.unwrap(Connection.class)));
                for (Subscriber subscriber : subscribers) {
                    subscriber.handedOut(connection);
                }
            }
        }
    }

    static void probe(DataSource dataSource) throws ReflectiveOperationException {
        ServerClass factory = ServerClass.of("org.jboss.ironjacamar.jdbcadapters", FACTORY);
        new ServerObject(partOf(dataSource, "mcf")).as(factory.type());
        factory.requireMethods("getConnectionListenerPlugin")
                .requireField("connectionListenerPlugin")
                .requireMethods("activated");
    }

    static void probeAgroal() throws ReflectiveOperationException {
        ServerClass.of("io.agroal", "io.agroal.pool.DataSource").requireField("connectionPool");
        ServerClass.of("io.agroal", AGROAL_POOL)
                .requireMethods("setPoolInterceptors")
                .requireField("interceptors");
        ServerClass.of("io.agroal", "io.agroal.api.AgroalPoolInterceptor").requireMethods("onConnectionAcquire");
    }
}
