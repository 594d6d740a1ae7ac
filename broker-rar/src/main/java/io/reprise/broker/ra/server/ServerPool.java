package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The pool behind a datasource of WildFly or Agroal, reached by reflection [WILDFLY.md 58]. Thread-safe. */
public record ServerPool(DataSource dataSource) {
    private static final System.Logger LOG = SafeLogger.of(ServerPool.class);

    /** Returns the settings without which the pool keeps broken connections; empty if it has them, or is of an unknown kind. */
    public String missingValidation() {
        try {
            if (isAgroal()) {
                Object configuration = require(require(dataSource, "getConfiguration"), "connectionPoolConfiguration");
                return Duration.ZERO.equals(call(configuration, "validationTimeout"))
                        ? "background-validation in its connection-pool"
                        : "";
            }
            return removesBrokenConnections()
                    ? ""
                    : "validate-on-match=true and valid-connection-checker-class-name="
                            + "org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker";
        } catch (ReflectiveOperationException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read how a datasource validates its connections", e);
            return "";
        }
    }

    private boolean removesBrokenConnections() throws ReflectiveOperationException {
        Object factory = ConnectionHook.partOf(dataSource, "mcf");
        Object configuration = require(ironJacamarPool(), "getPoolConfiguration");
        boolean validates = (boolean) require(configuration, "isValidateOnMatch")
                || ((boolean) require(configuration, "isBackgroundValidation")
                        && (long) require(configuration, "getBackgroundValidationMillis") > 0);
        boolean hasCheck =
                isSet(factory, "getValidConnectionCheckerClassName") || isSet(factory, "getCheckValidConnectionSQL");
        return (validates && hasCheck) || isSet(factory, "getExceptionSorterClassName");
    }

    /** IronJacamar's {@code Null…} classes accept every connection. */
    private static boolean isSet(Object factory, String getter) throws ReflectiveOperationException {
        return call(factory, getter) instanceof String value && !value.isBlank() && !value.contains(".novendor.Null");
    }

    /** Closes the idle connections, which have usually all broken together. Running transactions keep theirs. */
    public void closeIdleConnections() {
        try {
            if (isAgroal()) {
                flush(dataSource, "io.agroal.api.AgroalDataSource$FlushMode", "GRACEFUL");
            } else {
                flush(ironJacamarPool(), "org.jboss.jca.core.api.connectionmanager.pool.FlushMode", "IDLE");
            }
        } catch (ReflectiveOperationException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot close the idle connections of a datasource", e);
        }
    }

    private static void flush(Object pool, String modeType, String mode) throws ReflectiveOperationException {
        Class<?> modes = pool.getClass().getClassLoader().loadClass(modeType);
        pool.getClass()
                .getMethod("flush", modes)
                .invoke(pool, modes.getField(mode).get(null));
    }

    private boolean isAgroal() {
        return dataSource.getClass().getName().startsWith("io.agroal.");
    }

    private Object ironJacamarPool() throws ReflectiveOperationException {
        return require(ConnectionHook.partOf(dataSource, "cm"), "getPool");
    }

    private static Object require(Object target, String getter) throws ReflectiveOperationException {
        return Objects.requireNonNull(call(target, getter), getter);
    }

    private static @Nullable Object call(Object target, String getter) throws ReflectiveOperationException {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(getter) && method.getParameterCount() == 0 && method.trySetAccessible()) {
                    return method.invoke(target);
                }
            }
        }
        throw new NoSuchMethodException(target.getClass().getName() + "." + getter);
    }

    /** Returns the driver's {@code XADataSource} class; empty for a non-XA datasource, and for Agroal. */
    public String xaDriverClass() throws ReflectiveOperationException {
        try {
            return String.valueOf(call(ConnectionHook.partOf(dataSource, "mcf"), "getXADataSourceClass"));
        } catch (NoSuchMethodException notXa) {
            return "";
        }
    }

    /** Returns the most connections that the pool opens. */
    public int maxSize() throws ReflectiveOperationException {
        return (int)
                (isAgroal()
                        ? require(
                                require(require(dataSource, "getConfiguration"), "connectionPoolConfiguration"),
                                "maxSize")
                        : require(require(ironJacamarPool(), "getPoolConfiguration"), "getMaxSize"));
    }

    void probe() throws ReflectiveOperationException {
        maxSize();
        Object pool = ironJacamarPool();
        new ServerClass(require(pool, "getPoolConfiguration").getClass())
                .requireMethods("isValidateOnMatch", "isBackgroundValidation", "getBackgroundValidationMillis");
        new ServerClass(ConnectionHook.partOf(dataSource, "mcf").getClass())
                .requireMethods(
                        "getValidConnectionCheckerClassName",
                        "getCheckValidConnectionSQL",
                        "getExceptionSorterClassName");
        probeFlush(pool.getClass(), "org.jboss.jca.core.api.connectionmanager.pool.FlushMode", "IDLE");
    }

    static void probeAgroal() throws ReflectiveOperationException {
        Class<?> type =
                ServerClass.of("io.agroal", "io.agroal.api.AgroalDataSource").type();
        new ServerClass(type.getMethod("getConfiguration")
                        .getReturnType()
                        .getMethod("connectionPoolConfiguration")
                        .getReturnType())
                .requireMethods("validationTimeout", "maxSize");
        probeFlush(type, type.getName() + "$FlushMode", "GRACEFUL");
    }

    private static void probeFlush(Class<?> pool, String modeType, String mode) throws ReflectiveOperationException {
        new ServerClass(pool).requireMethods("flush");
        new ServerClass(pool.getClassLoader().loadClass(modeType)).requireField(mode);
    }
}
