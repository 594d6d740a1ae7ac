package io.reprise.broker.ra.adapter;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.environment.ServerNaming;
import io.reprise.broker.ra.wire.WireHost;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.naming.NamingException;
import javax.net.ssl.SSLContext;

/** The server's threads, TLS contexts and state, reached without linking against a WildFly class. */
final class WildFlyHost {
    private static final System.Logger LOG = SafeLogger.of(WildFlyHost.class);
    private static final String THREAD_FACTORY = "java:jboss/ee/concurrency/factory/default";

    private WildFlyHost() {}

    static WireHost find() {
        try {
            return new WireHost(
                    (ThreadFactory) ServerNaming.lookup(THREAD_FACTORY),
                    Integer.getInteger("jboss.socket.binding.port-offset", 0),
                    WildFlyHost::sslContext,
                    WildFlyHost::isSuspended,
                    InstantSource.system());
        } catch (NamingException e) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "The listeners need " + THREAD_FACTORY, e);
        }
    }

    static boolean isSuspended() {
        try {
            return !"RUNNING"
                    .equals(ManagementFactory.getPlatformMBeanServer()
                            .getAttribute(
                                    new javax.management.ObjectName("jboss.as:management-root=server"),
                                    "suspendState"));
        } catch (JMException | JMRuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "The jmx subsystem does not show whether the server is suspended", e);
            return false;
        }
    }

    /** Elytron publishes its contexts only as services of the server's container. */
    private static SSLContext sslContext(String name) {
        try {
            ClassLoader server = serverClassLoader();
            Object container = server.loadClass("org.jboss.as.server.CurrentServiceContainer")
                    .getMethod("getServiceContainer")
                    .invoke(null);
            Class<?> names = server.loadClass("org.jboss.msc.service.ServiceName");
            Object serviceName = names.getMethod("of", String[].class)
                    .invoke(null, (Object) new String[] {"org", "wildfly", "security", "ssl-context", name});
            Object service = server.loadClass("org.jboss.msc.service.ServiceRegistry")
                    .getMethod("getRequiredService", names)
                    .invoke(container, serviceName);
            return (SSLContext) Objects.requireNonNull(
                    server.loadClass("org.jboss.msc.service.ServiceController")
                            .getMethod("getValue")
                            .invoke(service),
                    "The server-ssl-context has not started");
        } catch (ReflectiveOperationException e) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND,
                    "The server-ssl-context '" + name + "' is not available: "
                            + Objects.requireNonNullElse(e.getCause(), e),
                    e);
        }
    }

    private static ClassLoader serverClassLoader() throws ReflectiveOperationException {
        Class<?> modules = ClassLoader.getSystemClassLoader().loadClass("org.jboss.modules.Module");
        Object loader = modules.getMethod("getBootModuleLoader").invoke(null);
        Object module = loader.getClass().getMethod("loadModule", String.class).invoke(loader, "org.jboss.as.server");
        return (ClassLoader) modules.getMethod("getClassLoader").invoke(module);
    }
}
