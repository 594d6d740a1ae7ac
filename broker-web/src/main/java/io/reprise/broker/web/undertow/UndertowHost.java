package io.reprise.broker.web.undertow;

import io.reprise.broker.web.broker.ServerServices;
import io.undertow.server.HttpHandler;
import io.undertow.server.handlers.CanonicalPathHandler;
import java.lang.reflect.Field;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** WildFly's default HTTP host. Its classes are in a private module, so all access is by reflection. */
final class UndertowHost {
    private static final String SERVICE = "org.wildfly.undertow.default-server.default-host";

    private final Object host;

    private UndertowHost(Object host) {
        this.host = host;
    }

    /** Returns null if the server has no default host. */
    static @Nullable UndertowHost find() {
        Object host = ServerServices.find(SERVICE);
        return host == null ? null : new UndertowHost(host);
    }

    void registerHandler(String path, HttpHandler handler) throws ReflectiveOperationException {
        host.getClass()
                .getMethod("registerHandler", String.class, HttpHandler.class)
                .invoke(host, path, handler);
    }

    void unregisterHandler(String path) throws ReflectiveOperationException {
        host.getClass().getMethod("unregisterHandler", String.class).invoke(host, path);
    }

    Class<?> filterType() throws ClassNotFoundException {
        return host.getClass().getClassLoader().loadClass("org.wildfly.extension.undertow.UndertowFilter");
    }

    void addFilter(Object filter) throws ReflectiveOperationException {
        host.getClass().getMethod("addFilter", filterType()).invoke(host, filter);
    }

    void removeFilter(Object filter) throws ReflectiveOperationException {
        host.getClass().getMethod("removeFilter", filterType()).invoke(host, filter);
    }

    /** Returns a live view of the host's deployments. */
    Set<?> deployments() throws ReflectiveOperationException {
        return (Set<?>) get(host, "getDeployments");
    }

    /** Returns a live view of the server's running hosts, for {@link #isIn}. */
    Set<?> runningHosts() throws ReflectiveOperationException {
        return (Set<?>) get(get(host, "getServer"), "getHosts");
    }

    boolean isIn(Set<?> hosts) {
        return hosts.contains(host);
    }

    /** Returns the server's handler that runs before a host is chosen. */
    CanonicalPathHandler frontHandler() throws ReflectiveOperationException {
        return (CanonicalPathHandler) field(field(get(host, "getServer"), "root"), "next");
    }

    private static Object get(Object owner, String getter) throws ReflectiveOperationException {
        return owner.getClass().getMethod(getter).invoke(owner);
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
