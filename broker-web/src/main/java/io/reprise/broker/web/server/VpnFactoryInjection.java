package io.reprise.broker.web.server;

import io.reprise.broker.model.spi.management.ServerHooks;
import io.reprise.broker.model.spi.management.VpnFactoryNames;
import java.util.Objects;
import java.util.stream.Stream;
import org.jboss.msc.service.LifecycleEvent;
import org.jboss.msc.service.LifecycleListener;
import org.jboss.msc.service.Service;
import org.jboss.msc.service.ServiceActivator;
import org.jboss.msc.service.ServiceActivatorContext;
import org.jboss.msc.service.ServiceController;
import org.jboss.msc.service.ServiceName;
import org.jboss.msc.service.ServiceRegistry;

/**
 * Lets applications inject a VPN's connection factory. For {@code @Resource(lookup = "java:/jms/RepriseVpn/hr")}, WildFly waits for a
 * service of that name, but only the context has one [WILDFLY.md 95]. So when the web module is deployed, this class
 *
 * <ol>
 *   <li>declares the context as external, after which applications wait for the context instead;
 *   <li>installs an empty service for each name that an earlier application waits for;
 *   <li>repeats that for the applications that are being installed at this moment.
 * </ol>
 */
@SuppressWarnings("deprecation") // WildFly's naming store reads services through the older API.
public final class VpnFactoryInjection implements ServiceActivator {
    private static final String EXTERNAL_CONTEXTS = "jboss.naming.externalcontexts";
    private static final ServiceName CONTEXT =
            ServiceName.JBOSS.append("naming", "context").append(VpnFactoryNames.CONTEXT.split(":?/", -1));

    @Override
    public void activate(ServiceActivatorContext context) {
        // WebHooks reports a failure.
        var unused = ServerHooks.failureOf(VpnFactoryInjection::declareContext);
        LifecycleListener afterInstall = new LifecycleListener() {
            @Override
            public void handleEvent(ServiceController<?> phase, LifecycleEvent event) {
                phase.removeListener(this);
                if (event == LifecycleEvent.UP) {
                    installAwaitedNames(context);
                }
            }
        };
        services(context.getServiceRegistry())
                .filter(VpnFactoryInjection::isInstallingDeployment)
                .forEach(phase -> phase.addListener(afterInstall));
        installAwaitedNames(context);
    }

    /** May be repeated. The declaration outlasts the broker, so that applications wait for its next deployment. */
    static void declareContext() throws ReflectiveOperationException {
        Object contexts = ServerServices.find(EXTERNAL_CONTEXTS);
        if (contexts == null) {
            throw new IllegalStateException(EXTERNAL_CONTEXTS + " is not running");
        }
        contexts.getClass().getMethod("addExternalContext", ServiceName.class).invoke(contexts, CONTEXT);
    }

    private static boolean isInstallingDeployment(ServiceController<?> service) {
        return service.getState() == ServiceController.State.STARTING
                && service.provides().stream()
                        .anyMatch(name -> name.getSimpleName().equals("INSTALL"));
    }

    /** A service without a value leaves the lookup to the context. */
    private synchronized void installAwaitedNames(ServiceActivatorContext context) {
        ServiceRegistry registry = context.getServiceRegistry();
        services(registry)
                .flatMap(service -> service.requires().stream())
                .filter(name -> CONTEXT.equals(name.getParent()) && registry.getService(name) == null)
                .distinct()
                .forEach(name -> {
                    var builder = context.getServiceTarget().addService(name, Service.NULL);
                    builder.requires(CONTEXT);
                    builder.install();
                });
    }

    private static Stream<ServiceController<?>> services(ServiceRegistry registry) {
        return registry.getServiceNames().stream()
                .<ServiceController<?>>map(registry::getService)
                .filter(Objects::nonNull);
    }
}
