package io.reprise.broker.web.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jboss.msc.Service;
import org.jboss.msc.service.LifecycleEvent;
import org.jboss.msc.service.ServiceActivatorContext;
import org.jboss.msc.service.ServiceBuilder;
import org.jboss.msc.service.ServiceController;
import org.jboss.msc.service.ServiceName;
import org.jboss.msc.service.StartContext;
import org.jboss.msc.service.StartException;
import org.jboss.msc.service.StopContext;

/**
 * Makes the name of one of Artemis's adapters stand for Reprise's adapter [WILDFLY.md 41]. Artemis's adapter keeps running, and is
 * registered as {@code artemis:<name>} for the beans that consume from a remote Artemis. Called on the service container's threads.
 */
final class AdapterAlias implements Service {
    private static final Logger LOG = SafeLogger.of(AdapterAlias.class);
    private static final String REPRISE = "broker-ear.ear#broker-rar";
    private static final ServiceName ADAPTERS = ServiceName.JBOSS.append("ra");

    private final String name;
    private final Supplier<Object> artemisDeployment;
    private final Supplier<Object> repriseAdapter;

    private AdapterAlias(String name, Supplier<Object> artemisDeployment, Supplier<Object> repriseAdapter) {
        this.name = name;
        this.artemisDeployment = artemisDeployment;
        this.repriseAdapter = repriseAdapter;
    }

    static void install(ServiceActivatorContext context, String name) {
        // Removed at once, so that no waiting bean starts on Artemis when the default factory appears.
        ServiceController<?> artemis = context.getServiceRegistry().getService(ADAPTERS.append(name));
        if (artemis != null) {
            artemis.setMode(ServiceController.Mode.REMOVE);
        }
        ServiceBuilder<?> builder = context.getServiceTarget().addService();
        builder.provides(ServiceName.of("reprise", "adapter-alias", name));
        builder.setInstance(new AdapterAlias(
                name,
                builder.requires(ServiceName.JBOSS.append("raactivator", name)),
                builder.requires(ADAPTERS.append(REPRISE))));
        // Passive, because an administrator may have removed the pooled factory since the setup.
        builder.setInitialMode(ServiceController.Mode.PASSIVE).install();
    }

    @Override
    public void start(StartContext context) {
        context.asynchronous();
        ServiceController<?> artemis =
                context.getController().getServiceContainer().getService(ADAPTERS.append(name));
        if (artemis == null) {
            takeOver(context);
            return;
        }
        artemis.addListener((controller, event) -> {
            if (event == LifecycleEvent.REMOVED) {
                takeOver(context);
            }
        });
        artemis.setMode(ServiceController.Mode.REMOVE);
    }

    private void takeOver(StartContext context) {
        try {
            copyIdentifier(name, "artemis:" + name);
            copyIdentifier(REPRISE + ".rar", name);
            ServiceBuilder<?> builder = context.getChildTarget().addService();
            Consumer<Object> adapter = builder.provides(ADAPTERS.append(name));
            builder.setInstance(Service.newInstance(adapter, repriseAdapter.get()))
                    .install();
        } catch (ReflectiveOperationException | RuntimeException e) {
            context.failed(new StartException("Cannot redirect the beans of the adapter " + name + " to Reprise", e));
            return;
        }
        LOG.log(Level.INFO, "Beans that name the adapter {0} use Reprise", name);
        context.complete();
    }

    /** Beans that name the adapter have stopped by now. They wait for the next start of the broker, or of Artemis. */
    @Override
    public void stop(StopContext context) {
        try {
            copyIdentifier("artemis:" + name, name);
            identifiers()
                    .getMethod("unregisterResourceAdapterIdentifier", String.class)
                    .invoke(null, "artemis:" + name);
        } catch (ReflectiveOperationException e) {
            LOG.log(Level.WARNING, "Cannot return the name " + name + " to Artemis", e);
        }
    }

    private void copyIdentifier(String from, String to) throws ReflectiveOperationException {
        Object identifier = identifiers()
                .getMethod("getRegisteredResourceAdapterIdentifier", String.class)
                .invoke(null, from);
        identifiers()
                .getMethod("registerResourceAdapterIdentifier", String.class, String.class)
                .invoke(null, to, Objects.requireNonNull(identifier, "No adapter is registered as " + from));
    }

    private Class<?> identifiers() throws ClassNotFoundException {
        return artemisDeployment
                .get()
                .getClass()
                .getClassLoader()
                .loadClass("org.jboss.as.connector.util.ConnectorServices");
    }
}
