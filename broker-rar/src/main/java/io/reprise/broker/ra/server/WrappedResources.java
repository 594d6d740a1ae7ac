package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.Optional;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * Unwraps XAResources. Servers wrap those of pooled connections (IronJacamar uses {@code
 * org.jboss.tm.XAResourceWrapper}), but not those of deliveries. The wrapper's {@code getResource()} is called by
 * reflection, so that this class does not link against the server.
 */
public final class WrappedResources {
    private static final Logger LOG = SafeLogger.of(WrappedResources.class);
    private static final int MAX_WRAPPERS = 5;

    /** Caches each class's {@code getResource} method, without keeping the class from being unloaded. */
    private static final ClassValue<Optional<Method>> UNWRAP_METHODS = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> type) {
            return findUnwrapMethod(type);
        }
    };

    private WrappedResources() {}

    public static @Nullable XAResource innermost(@Nullable XAResource resource) {
        XAResource current = resource;
        for (int depth = 0; current != null && depth < MAX_WRAPPERS; depth++) {
            XAResource inner = unwrap(current);
            if (inner == null) {
                return current;
            }
            current = inner;
        }
        return current;
    }

    private static @Nullable XAResource unwrap(XAResource resource) {
        Optional<Method> method = UNWRAP_METHODS.get(resource.getClass());
        if (method.isEmpty()) {
            return null;
        }
        try {
            return (XAResource) method.get().invoke(resource);
        } catch (ReflectiveOperationException e) {
            LOG.log(Level.DEBUG, "cannot unwrap " + resource.getClass(), e);
            return null;
        }
    }

    private static Optional<Method> findUnwrapMethod(Class<?> type) {
        try {
            Method method = type.getMethod("getResource");
            return XAResource.class.isAssignableFrom(method.getReturnType()) ? Optional.of(method) : Optional.empty();
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }
}
