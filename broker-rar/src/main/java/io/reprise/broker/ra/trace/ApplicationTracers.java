package io.reprise.broker.ra.trace;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import io.reprise.broker.model.logging.SafeLogger;
import jakarta.enterprise.inject.spi.CDI;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Supplies the tracer of an application, by its class loader. WildFly gives each application its own SDK, as a CDI bean.
 * An application without CDI gets a tracer that records nothing, but passes the context on. Thread-safe.
 */
final class ApplicationTracers {
    private static final System.Logger LOG = SafeLogger.of(ApplicationTracers.class);
    private static final String SCOPE = "io.reprise.broker";

    /** One entry for each deployed module. The values are weak too, because an SDK can refer to its class loader. */
    private final Map<ClassLoader, WeakReference<Tracer>> byLoader = Collections.synchronizedMap(new WeakHashMap<>());

    Tracer of(ClassLoader loader) {
        WeakReference<Tracer> known = byLoader.get(loader);
        Tracer tracer = known == null ? null : known.get();
        if (tracer == null) {
            tracer = lookUp(loader).getTracer(SCOPE);
            byLoader.put(loader, new WeakReference<>(tracer));
        }
        return tracer;
    }

    /** CDI selects the application by the context class loader, which around a bean's call is the adapter's [WILDFLY.md 13]. */
    private static OpenTelemetry lookUp(ClassLoader loader) {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        try {
            thread.setContextClassLoader(loader);
            return CDI.current().select(OpenTelemetry.class).get();
        } catch (RuntimeException withoutCdi) {
            LOG.log(System.Logger.Level.DEBUG, "The application has no OpenTelemetry bean", withoutCdi);
            return OpenTelemetry.noop();
        } finally {
            thread.setContextClassLoader(original);
        }
    }
}
