package io.reprise.broker.engine.server;

import io.reprise.broker.model.spi.management.ServerHook;
import io.reprise.broker.model.spi.management.ServerHooks;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Reads settings from the server's own objects, because the management model cannot be read during the boot [WILDFLY.md 44]. Stateless. */
public final class ServerInternals {
    public static final String DEFAULT_TRANSACTION_NODE_ID = "1";

    private ServerInternals() {}

    public static void check(ServerHooks hooks, DataSource dataSource) {
        hooks.check(ServerHook.BROKER_POOL, () -> maxPoolSize(dataSource));
        hooks.check(ServerHook.NODE_IDENTIFIER, ServerInternals::transactionNodeId);
    }

    /**
     * Asks Narayana, because the identifier need not come from {@code jboss.tx.node.id}. A dependency on Narayana's private module would log
     * a warning on every server.
     */
    @SuppressWarnings("BanJNDI") // The name is a constant in the local namespace.
    public static String transactionNodeId() throws NamingException, ReflectiveOperationException {
        Object registry = InitialContext.doLookup("java:jboss/TransactionSynchronizationRegistry");
        Class<?> control =
                registry.getClass().getClassLoader().loadClass("com.arjuna.ats.arjuna.coordinator.TxControl");
        return String.valueOf(control.getMethod("getXANodeName").invoke(null));
    }

    public static int maxPoolSize(DataSource dataSource) throws ReflectiveOperationException {
        Object manager = field(field(dataSource, "delegate"), "cm");
        Object pool = manager.getClass().getMethod("getPool").invoke(manager);
        Method getter = pool.getClass()
                .getClassLoader()
                .loadClass("org.jboss.jca.core.connectionmanager.pool.AbstractPool")
                .getDeclaredMethod("getPoolConfiguration");
        getter.setAccessible(true);
        return (int) getter.getReturnType().getMethod("getMaxSize").invoke(getter.invoke(pool));
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
