package io.reprise.broker.ra.server;

import java.lang.reflect.Proxy;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Runs an action in each {@code UserTransaction.begin()}, after WildFly has enlisted the thread's open connections [WILDFLY.md 52]. */
public record UserTransactionHook(Object registry, Class<?> listenerType, Object listener) {
    private static final String LISTENER = "org.jboss.jca.core.spi.transaction.usertx.UserTransactionListener";

    /** Returns null for a datasource with {@code jta=false}, and for Agroal, which enlists no connection that is already open. */
    public static @Nullable UserTransactionHook install(DataSource dataSource, Runnable action)
            throws ReflectiveOperationException {
        Object connectionManager = ConnectionHook.partOf(dataSource, "cm");
        Object integration =
                connectionManager == dataSource ? null : get(connectionManager, "getTransactionIntegration");
        if (integration == null) {
            return null;
        }
        Object registry = get(integration, "getUserTransactionRegistry");
        ClassLoader loader = registry.getClass().getClassLoader();
        Class<?> type = loader.loadClass(LISTENER);
        Object listener = Proxy.newProxyInstance(loader, new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(action);
            }
            action.run();
            return null;
        });
        registry.getClass().getMethod("addListener", type).invoke(registry, listener);
        return new UserTransactionHook(registry, type, listener);
    }

    private static Object get(Object target, String getter) throws ReflectiveOperationException {
        return target.getClass().getMethod(getter).invoke(target);
    }

    public void remove() throws ReflectiveOperationException {
        registry.getClass().getMethod("removeListener", listenerType).invoke(registry, listener);
    }

    static void probe(DataSource dataSource) throws ReflectiveOperationException {
        Class<?> registry = ConnectionHook.partOf(dataSource, "cm")
                .getClass()
                .getMethod("getTransactionIntegration")
                .getReturnType()
                .getMethod("getUserTransactionRegistry")
                .getReturnType();
        new ServerClass(registry).requireMethods("addListener", "removeListener");
        registry.getClassLoader().loadClass(LISTENER);
    }
}
