package io.reprise.broker.web.server;

import io.undertow.server.ListenerRegistry;
import io.undertow.server.handlers.ChannelUpgradeHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.msc.service.ServiceActivator;
import org.jboss.msc.service.ServiceActivatorContext;
import org.jboss.msc.service.ServiceBuilder;
import org.jboss.msc.service.ServiceController;
import org.jboss.msc.service.ServiceName;
import org.jboss.msc.service.ServiceRegistry;
import org.jspecify.annotations.Nullable;

/** Finds optional services of WildFly, which activates this class when it deploys the web module. */
public final class ServerServices implements ServiceActivator {
    public static final List<String> HTTP_LISTENERS = List.of("default", "https");

    /** Followed by the name of one of the {@link #HTTP_LISTENERS}. */
    public static final String UPGRADE_HANDLER = "org.wildfly.undertow.listener.http-upgrade-registry.";

    public static final String LISTENER_REGISTRY = "jboss.http.listener.registry";

    /** The services that give their value only to a dependent service. */
    private static volatile Map<String, Supplier<?>> injected = Map.of();

    private static volatile @Nullable ServiceRegistry registry;

    @Override
    public void activate(ServiceActivatorContext context) {
        registry = context.getServiceRegistry();
        Map<String, Supplier<?>> values = new HashMap<>();
        Stream.concat(HTTP_LISTENERS.stream().map(UPGRADE_HANDLER::concat), Stream.of(LISTENER_REGISTRY))
                .filter(name -> context.getServiceRegistry().getService(ServiceName.parse(name)) != null)
                .forEach(name -> {
                    ServiceBuilder<?> dependent = context.getServiceTarget().addService();
                    values.put(name, dependent.requires(ServiceName.parse(name)));
                    dependent.install();
                });
        injected = Map.copyOf(values);
    }

    /**
     * Returns the value of {@link #LISTENER_REGISTRY} or an {@link #UPGRADE_HANDLER}, or null if the server has no such service.
     *
     * @throws IllegalStateException while the service is starting
     */
    public static @Nullable Object injected(String name) {
        Supplier<?> value = injected.get(name);
        return value == null ? null : value.get();
    }

    /** Throws unless each of the {@link #HTTP_LISTENERS} that the server has offers its upgrade handler. */
    public static void probeUpgrades() {
        if (!(injected(LISTENER_REGISTRY) instanceof ListenerRegistry listeners)) {
            throw new IllegalStateException("The server has no service " + LISTENER_REGISTRY);
        }
        for (String name : HTTP_LISTENERS) {
            if (listeners.getListener(name) != null
                    && !(injected(UPGRADE_HANDLER + name) instanceof ChannelUpgradeHandler)) {
                throw new IllegalStateException("The server has no service " + UPGRADE_HANDLER + name);
            }
        }
    }

    /** Returns the value of a running service, or null. */
    @SuppressWarnings("deprecation") // A service dependency would make the service mandatory.
    public static @Nullable Object find(String name) {
        ServiceController<?> service = running(name);
        return service == null ? null : service.getValue();
    }

    /** Returns the names of all services; none outside WildFly. */
    static List<ServiceName> names() {
        ServiceRegistry services = registry;
        return services == null ? List.of() : services.getServiceNames();
    }

    /** Returns the object that implements a running service, or null. */
    @SuppressWarnings("deprecation")
    static @Nullable Object implementation(String name) {
        ServiceController<?> service = running(name);
        return service == null ? null : service.getService();
    }

    private static @Nullable ServiceController<?> running(String name) {
        ServiceRegistry services = registry;
        ServiceController<?> service = services == null ? null : services.getService(ServiceName.parse(name));
        return service != null && service.getState() == ServiceController.State.UP ? service : null;
    }
}
