package io.reprise.broker.web.server;

import java.lang.reflect.Field;

/**
 * Keeps the default connection factory's binding readable after it has stopped, so that applications can restart during an upgrade
 * [WILDFLY.md 45]. This module makes that binding in replace mode.
 */
final class DefaultFactoryBinding {
    private static final String SERVICE = "jboss.naming.context.java.jboss.DefaultJMSConnectionFactory";

    private DefaultFactoryBinding() {}

    static void keepReadable() throws ReflectiveOperationException {
        if (System.getProperty("reprise.jndi.default") == null) {
            return;
        }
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
    }
}
