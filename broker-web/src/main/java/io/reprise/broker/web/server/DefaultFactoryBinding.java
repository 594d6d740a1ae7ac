package io.reprise.broker.web.server;

import io.reprise.broker.model.logging.SafeLogger;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.lang.reflect.Field;

/**
 * Keeps the default connection factory's binding readable after it has stopped, so that applications can restart during an upgrade
 * [WILDFLY.md 45]. This module makes that binding in replace mode. Named in {@code web.xml}.
 */
public final class DefaultFactoryBinding implements ServletContextListener {
    private static final System.Logger LOG = SafeLogger.of(DefaultFactoryBinding.class);
    private static final String SERVICE = "jboss.naming.context.java.jboss.DefaultJMSConnectionFactory";

    @Override
    public void contextInitialized(ServletContextEvent event) {
        if (System.getProperty("reprise.jndi.default") == null) {
            return;
        }
        try {
            Object binder = ServerServices.implementation(SERVICE);
            if (binder == null) {
                throw new IllegalStateException(SERVICE + " is not running");
            }
            // At the stop, WildFly clears the holder that it filled, and no longer this one.
            Field field = binder.getClass().getDeclaredField("managedReferenceFactory");
            field.setAccessible(true);
            Object copy = field.getType().getConstructor().newInstance();
            field.getType().getMethod("inject", Object.class).invoke(copy, ServerServices.find(SERVICE));
            field.set(binder, copy);
        } catch (ReflectiveOperationException | RuntimeException unsupported) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Applications may fail to restart when the broker is replaced",
                    unsupported);
        }
    }
}
