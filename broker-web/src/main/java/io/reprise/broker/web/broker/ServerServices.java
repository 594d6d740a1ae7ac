package io.reprise.broker.web.broker;

import org.jboss.msc.service.ServiceActivator;
import org.jboss.msc.service.ServiceActivatorContext;
import org.jboss.msc.service.ServiceController;
import org.jboss.msc.service.ServiceName;
import org.jboss.msc.service.ServiceRegistry;
import org.jspecify.annotations.Nullable;

/** Finds optional services of WildFly, which activates this class when it deploys the web module. */
public final class ServerServices implements ServiceActivator {
    private static volatile @Nullable ServiceRegistry registry;

    @Override
    public void activate(ServiceActivatorContext context) {
        registry = context.getServiceRegistry();
    }

    /** Returns the value of a running service, or null. */
    @SuppressWarnings("deprecation") // A service dependency would make the service mandatory.
    public static @Nullable Object find(String name) {
        ServiceRegistry services = registry;
        ServiceController<?> service = services == null ? null : services.getService(ServiceName.parse(name));
        return service != null && service.getState() == ServiceController.State.UP ? service.getValue() : null;
    }
}
