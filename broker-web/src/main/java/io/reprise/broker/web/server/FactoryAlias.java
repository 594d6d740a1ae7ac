package io.reprise.broker.web.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.jboss.msc.inject.Injector;
import org.jboss.msc.service.DuplicateServiceException;
import org.jboss.msc.service.Service;
import org.jboss.msc.service.ServiceActivatorContext;
import org.jboss.msc.service.ServiceName;
import org.jboss.msc.service.ServiceRegistryException;

/**
 * Binds a JNDI name to one of Reprise's factories. It uses WildFly's own binder service, so that whatever refers to the name waits
 * for the broker and restarts with it.
 */
@SuppressWarnings("deprecation") // WildFly's binder is written against the older service API.
final class FactoryAlias {
    private static final Logger LOG = SafeLogger.of(FactoryAlias.class);
    private static final ServiceName NAMING_STORE = ServiceName.JBOSS.append("naming", "context", "java");

    private FactoryAlias() {}

    static void install(ServiceActivatorContext context, String name, String target) {
        ClassLoader naming = context.getServiceRegistry()
                .getRequiredService(NAMING_STORE)
                .getValue()
                .getClass()
                .getClassLoader();
        try {
            Object alias = bindInfo(naming, name);
            Service<?> binder = (Service<?>) naming.loadClass("org.jboss.as.naming.service.BinderService")
                    .getConstructor(String.class)
                    .newInstance(name);
            context.getServiceTarget()
                    .addService(get(alias, "getBinderServiceName", ServiceName.class), binder)
                    .addDependency(
                            get(alias, "getParentContextServiceName", ServiceName.class),
                            Object.class,
                            injector(binder, "getNamingStoreInjector"))
                    .addDependency(
                            get(bindInfo(naming, target), "getBinderServiceName", ServiceName.class),
                            Object.class,
                            injector(binder, "getManagedObjectInjector"))
                    .install();
            LOG.log(Level.INFO, "The connection factory {0} is {1}", name, target);
        } catch (DuplicateServiceException e) {
            LOG.log(Level.WARNING, "{0} is not redirected to Reprise, because something else is bound there", name);
        } catch (ReflectiveOperationException e) {
            throw new ServiceRegistryException("Cannot bind " + name + " to " + target, e);
        }
    }

    private static Object bindInfo(ClassLoader naming, String name) throws ReflectiveOperationException {
        return naming.loadClass("org.jboss.as.naming.deployment.ContextNames")
                .getMethod("bindInfoFor", String.class)
                .invoke(null, name);
    }

    @SuppressWarnings("unchecked")
    private static Injector<Object> injector(Object binder, String getter) throws ReflectiveOperationException {
        return get(binder, getter, Injector.class);
    }

    private static <T> T get(Object owner, String getter, Class<T> type) throws ReflectiveOperationException {
        return type.cast(owner.getClass().getMethod(getter).invoke(owner));
    }
}
