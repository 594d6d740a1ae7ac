package io.reprise.broker.ra.server;

import io.reprise.broker.model.publish.BranchId;
import jakarta.transaction.Transaction;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Names the datasources and connection factories that take part in a transaction. JTA has no such query, so this asks Narayana by
 * reflection [WILDFLY.md 48]. Stateless.
 */
public final class EnlistedResources {
    private static final ClassValue<Optional<Method>> PROVIDER = method("getProviderInterface", Class.class);
    private static final ClassValue<Optional<Method>> RESOURCES = method("getResources");
    private static final ClassValue<Optional<Method>> JNDI_NAME = method("getJndiName");
    private static final ClassValue<Optional<Method>> FAILURES = method("getDeferredThrowables");
    private static final ClassValue<Optional<Method>> PRODUCT = method("getProductName");
    private static final ClassValue<Optional<Method>> XID = method("xid");
    private static final String AGROAL_XA = "io.agroal.narayana.BaseXAResource";

    private EnlistedResources() {}

    /** Returns the resources, as the server has wrapped them; none if it does not reveal them. */
    public static XAResource[] of(Transaction transaction) {
        return call(RESOURCES, provided(transaction)) instanceof Map<?, ?> resources
                ? resources.keySet().toArray(XAResource[]::new)
                : new XAResource[0];
    }

    /** Returns the JNDI names under which the server recovers the resources; none if it does not reveal them. */
    public static List<String> names(Transaction transaction) {
        List<String> names = new ArrayList<>(2);
        for (XAResource resource : of(transaction)) {
            if (call(JNDI_NAME, resource) instanceof String name) {
                names.add(name);
            }
        }
        return names;
    }

    /** Returns the XA branches of the named resources besides the broker. */
    public static List<ForeignBranch> foreignBranches(Transaction transaction) {
        List<ForeignBranch> branches = new ArrayList<>();
        if (call(RESOURCES, provided(transaction)) instanceof Map<?, ?> resources && resources.size() > 1) {
            resources.forEach((resource, info) -> {
                if (call(JNDI_NAME, resource) instanceof String name
                        && !NamedResource.isNonXa(resource)
                        && !String.valueOf(call(PRODUCT, resource)).startsWith(NamedResource.PRODUCT)
                        && call(XID, info) instanceof Xid xid) {
                    branches.add(new ForeignBranch(BranchId.of(xid), name, isDataSource((XAResource) resource)));
                }
            });
        }
        return branches;
    }

    private static boolean isDataSource(XAResource resource) {
        return resource.getClass().getName().equals(AGROAL_XA) || XaConnectionHook.pooledConnection(resource) != null;
    }

    public static boolean hasNonXa(Transaction transaction) {
        return Stream.of(of(transaction)).anyMatch(NamedResource::isNonXa);
    }

    /** Returns a count of the resources that have failed so far while the transaction completes. */
    public static IntSupplier failures(Transaction transaction) {
        Object provided = provided(transaction);
        return () -> call(FAILURES, provided) instanceof List<?> failures ? failures.size() : 0;
    }

    /** Resources that joined the branch of another do not count. */
    public static boolean hasSeveralXaBranches(Transaction transaction) {
        XAResource[] resources = of(transaction);
        return resources.length > 1
                && Stream.of(resources)
                                .filter(resource -> !NamedResource.isNonXa(resource))
                                .count()
                        > 1;
    }

    /** Returns whether recovery forgets a branch that its named resource does not list. With JTS it does not [WILDFLY.md 66]. */
    public static boolean recoversByName(Transaction transaction) {
        return provided(transaction).getClass().getPackageName().endsWith(".transaction.arjunacore");
    }

    static boolean isJts(Transaction transaction) {
        return provided(transaction).getClass().getPackageName().endsWith(".transaction.jts");
    }

    /** Returns whether a transaction has a non-XA datasource of this name. */
    public static boolean isNonXa(Transaction transaction, String jndiName) {
        return Stream.of(of(transaction))
                .anyMatch(resource -> jndiName.equals(call(JNDI_NAME, resource)) && NamedResource.isNonXa(resource));
    }

    /**
     * Returns a test of whether the transaction had two resources, one of which threw an exception while it completed. Unnamed resources
     * count too, but not those that joined the branch of another.
     */
    public static BooleanSupplier commitInterruption(Transaction transaction) {
        Object provided = provided(transaction);
        return () -> call(FAILURES, provided) instanceof List<?> failures
                && !failures.isEmpty()
                && call(RESOURCES, provided) instanceof Map<?, ?> resources
                && resources.size() == 2;
    }

    /** Returns where a transaction was first marked for rollback [WILDFLY.md 55]; no frames if it was not. */
    public static StackTraceElement[] stackOfMark(Transaction transaction) {
        return new ServerObject(provided(transaction))
                                .field("_rollbackOnlyCallerStacktrace")
                                .value()
                        instanceof Throwable mark
                ? mark.getStackTrace()
                : new StackTraceElement[0];
    }

    /** Throws if the server does not reveal its transactions' resources. */
    public static void probe(Transaction transaction) throws ReflectiveOperationException {
        new ServerClass(provided(transaction).getClass()).requireMethods("getResources", "getDeferredThrowables");
        new ServerClass(Class.forName("org.jboss.tm.XAResourceWrapper")).requireMethods("getJndiName", "getResource");
        Class.forName("org.jboss.tm.LastResource");
        ServerClass.of("org.jboss.jts", "com.arjuna.ats.internal.jta.xa.TxInfo").requireMethods("xid");
    }

    /** Returns Narayana's own object for a transaction, which WildFly wraps. */
    static Object provided(Transaction transaction) {
        return Objects.requireNonNullElse(call(PROVIDER, transaction, Transaction.class), transaction);
    }

    private static @Nullable Object call(ClassValue<Optional<Method>> methods, Object target, Object... arguments) {
        Optional<Method> method = methods.get(target.getClass());
        try {
            return method.isEmpty() ? null : method.get().invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot list the resources of a transaction", e);
        }
    }

    private static ClassValue<Optional<Method>> method(String name, Class<?>... parameters) {
        return new ClassValue<>() {
            @Override
            protected Optional<Method> computeValue(Class<?> type) {
                try {
                    return Optional.of(type.getMethod(name, parameters)).filter(Method::trySetAccessible);
                } catch (NoSuchMethodException e) {
                    return Optional.empty();
                }
            }
        };
    }
}
