package io.reprise.broker.ra.server;

import java.util.Objects;

/** WildFly's modules and services, reached without linking against a WildFly class. Stateless. */
public final class ServerServices {
    private ServerServices() {}

    /** Whether the adapter is deployed in a server that is built on JBoss Modules. */
    public static boolean isInServer() {
        return ServerServices.class.getClassLoader().getClass().getName().startsWith("org.jboss.modules.");
    }

    /** Whether the server has made one of its optional classes visible to the adapter. */
    public static boolean provides(String className) {
        try {
            Class.forName(className, false, ServerServices.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    /** Returns the value of the running service whose name has these parts. */
    public static Object value(String... name) throws ReflectiveOperationException {
        return Objects.requireNonNull(
                classLoader("org.jboss.as.server")
                        .loadClass("org.jboss.msc.service.ServiceController")
                        .getMethod("getValue")
                        .invoke(controller(name)),
                "The service " + String.join(".", name) + " has not started");
    }

    /** Returns the {@code ServiceController} of the service whose name has these parts. */
    static Object controller(String... name) throws ReflectiveOperationException {
        ClassLoader server = classLoader("org.jboss.as.server");
        Object container = container();
        Class<?> names = server.loadClass("org.jboss.msc.service.ServiceName");
        Object serviceName = names.getMethod("of", String[].class).invoke(null, (Object) name);
        return server.loadClass("org.jboss.msc.service.ServiceRegistry")
                .getMethod("getRequiredService", names)
                .invoke(container, serviceName);
    }

    /** Returns the registry of the server's services. */
    public static Object container() throws ReflectiveOperationException {
        return classLoader("org.jboss.as.server")
                .loadClass("org.jboss.as.server.CurrentServiceContainer")
                .getMethod("getServiceContainer")
                .invoke(null);
    }

    static ClassLoader classLoader(String moduleName) throws ReflectiveOperationException {
        Class<?> modules = ClassLoader.getSystemClassLoader().loadClass("org.jboss.modules.Module");
        Object loader = modules.getMethod("getBootModuleLoader").invoke(null);
        Object module = loader.getClass().getMethod("loadModule", String.class).invoke(loader, moduleName);
        return (ClassLoader) modules.getMethod("getClassLoader").invoke(module);
    }
}
