package io.reprise.broker.ra.server;

import jakarta.transaction.TransactionManager;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/** JNDI lookups. Stateless, but namespaces such as {@code java:comp} depend on the thread [WILDFLY.md 12]. */
public final class ServerNaming {
    /** JCA defines no JNDI name for the transaction manager. These are the names that servers use. */
    private static final List<String> TRANSACTION_MANAGER_NAMES = List.of(
            "java:jboss/TransactionManager",
            "java:/TransactionManager",
            "java:appserver/TransactionManager",
            "java:comp/TransactionManager");

    private ServerNaming() {}

    /** Safe from JNDI injection: names come only from deployments and constants, and the server resolves them. */
    @SuppressWarnings("BanJNDI")
    public static Object lookup(String name) throws NamingException {
        InitialContext context = new InitialContext();
        try {
            return context.lookup(name);
        } finally {
            context.close();
        }
    }

    public static @Nullable TransactionManager transactionManager() {
        for (String name : TRANSACTION_MANAGER_NAMES) {
            try {
                if (lookup(name) instanceof TransactionManager manager) {
                    return manager;
                }
            } catch (NamingException e) {
                continue;
            }
        }
        return null;
    }
}
