package io.reprise.broker.ra.trace;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.reprise.broker.model.logging.SafeLogger;
import jakarta.enterprise.inject.spi.CDI;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * Supplies the tracer and the propagators of an application, by its class loader. WildFly gives each application its own SDK, as a CDI bean.
 * An application without CDI gets a tracer that records nothing, and the broker's propagators, so it passes the context on. Thread-safe.
 */
final class ApplicationTracers {
    private static final System.Logger LOG = SafeLogger.of(ApplicationTracers.class);
    private static final String SCOPE = "io.reprise.broker";

    /** One entry for each deployed module. */
    private final Map<ClassLoader, WeakParts> byLoader = Collections.synchronizedMap(new WeakHashMap<>());

    record Parts(Tracer tracer, TextMapPropagator propagators) {}

    /** An SDK can refer to its class loader. */
    private record WeakParts(WeakReference<Tracer> tracer, WeakReference<TextMapPropagator> propagators) {}

    Parts of(ClassLoader loader) {
        WeakParts known = byLoader.get(loader);
        Tracer tracer = known == null ? null : known.tracer.get();
        TextMapPropagator propagators = known == null ? null : known.propagators.get();
        if (tracer == null || propagators == null) {
            Optional<OpenTelemetry> own = lookUp(loader);
            tracer = own.orElseGet(OpenTelemetry::noop).getTracer(SCOPE);
            propagators = own.or(() -> lookUp(ApplicationTracers.class.getClassLoader()))
                    .orElseGet(OpenTelemetry::noop)
                    .getPropagators()
                    .getTextMapPropagator();
            byLoader.put(loader, new WeakParts(new WeakReference<>(tracer), new WeakReference<>(propagators)));
        }
        return new Parts(tracer, propagators);
    }

    /** CDI selects the application by the context class loader, which around a bean's call is the adapter's [WILDFLY.md 13]. */
    private static Optional<OpenTelemetry> lookUp(ClassLoader loader) {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        try {
            thread.setContextClassLoader(loader);
            return Optional.of(CDI.current().select(OpenTelemetry.class).get());
        } catch (RuntimeException withoutCdi) {
            LOG.log(System.Logger.Level.DEBUG, "The application has no OpenTelemetry bean", withoutCdi);
            return Optional.empty();
        } finally {
            thread.setContextClassLoader(original);
        }
    }
}
