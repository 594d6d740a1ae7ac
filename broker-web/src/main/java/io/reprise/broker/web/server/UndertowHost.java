package io.reprise.broker.web.server;

import io.undertow.server.HttpHandler;
import io.undertow.server.handlers.error.SimpleErrorPageHandler;
import io.undertow.servlet.api.Deployment;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** WildFly's default HTTP host. Its classes are in a private module, so all access is by reflection. */
public final class UndertowHost {
    private static final String SERVICE = "org.wildfly.undertow.default-server.default-host";
    private static final String EVENT_LISTENER = "org.wildfly.extension.undertow.UndertowEventListener";

    private final Object host;

    private UndertowHost(Object host) {
        this.host = host;
    }

    /** Returns null if the server has no default host. */
    public static @Nullable UndertowHost find() {
        Object host = ServerServices.find(SERVICE);
        return host == null ? null : new UndertowHost(host);
    }

    /** Reaches everything that this class uses, without changing the host. */
    static void probe() throws ReflectiveOperationException {
        UndertowHost found = find();
        if (found == null) {
            throw new IllegalStateException("The server default-server has no running host default-host");
        }
        found.deployments();
        found.runningHosts();
        found.frontHandler();
        requireMethods(found.host.getClass(), "registerHandler", "unregisterHandler", "addFilter", "removeFilter");
        requireMethods(found.filterType(), "wrap", "getPriority");
        requireMethods(found.undertowService().getClass(), "registerListener", "unregisterListener");
        requireMethods(found.host.getClass().getClassLoader().loadClass(EVENT_LISTENER), "onDeploymentStop");
    }

    private static void requireMethods(Class<?> type, String... names) throws NoSuchMethodException {
        Set<String> missing = new TreeSet<>(List.of(names));
        Stream.of(type.getMethods()).map(Method::getName).forEach(missing::remove);
        if (!missing.isEmpty()) {
            throw new NoSuchMethodException(type.getName() + " lacks " + missing);
        }
    }

    public void registerHandler(String path, HttpHandler handler) throws ReflectiveOperationException {
        host.getClass()
                .getMethod("registerHandler", String.class, HttpHandler.class)
                .invoke(host, path, handler);
    }

    public void unregisterHandler(String path) throws ReflectiveOperationException {
        host.getClass().getMethod("unregisterHandler", String.class).invoke(host, path);
    }

    public Class<?> filterType() throws ClassNotFoundException {
        return host.getClass().getClassLoader().loadClass("org.wildfly.extension.undertow.UndertowFilter");
    }

    public void addFilter(Object filter) throws ReflectiveOperationException {
        host.getClass().getMethod("addFilter", filterType()).invoke(host, filter);
    }

    public void removeFilter(Object filter) throws ReflectiveOperationException {
        host.getClass().getMethod("removeFilter", filterType()).invoke(host, filter);
    }

    /** Runs an action just before a deployment leaves the host and stops its servlets. Close the result to cancel it. */
    public AutoCloseable beforeStopOf(Deployment deployment, Runnable action) throws ReflectiveOperationException {
        Object service = undertowService();
        Class<?> type = host.getClass().getClassLoader().loadClass(EVENT_LISTENER);
        Object listener = proxy(type, "Reprise's stop listener", (method, arguments) -> {
            if (method.equals("onDeploymentStop") && arguments[0] == deployment) {
                action.run();
            }
            return null;
        });
        service.getClass().getMethod("registerListener", type).invoke(service, listener);
        return () -> service.getClass().getMethod("unregisterListener", type).invoke(service, listener);
    }

    private Object undertowService() throws ReflectiveOperationException {
        Method getter = get(host, "getServer").getClass().getDeclaredMethod("getUndertowService");
        getter.setAccessible(true);
        return getter.invoke(get(host, "getServer"));
    }

    /** Implements one of WildFly's private interfaces with a function of the method's name and arguments. */
    public static Object proxy(Class<?> type, String name, BiFunction<String, Object[], @Nullable Object> methods) {
        return Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "toString" -> name;
                    default -> methods.apply(method.getName(), arguments);
                });
    }

    /** Returns a live view of the host's deployments. */
    public Set<?> deployments() throws ReflectiveOperationException {
        return (Set<?>) get(host, "getDeployments");
    }

    /** Returns a live view of the server's running hosts, for {@link #isIn}. */
    public Set<?> runningHosts() throws ReflectiveOperationException {
        return (Set<?>) get(get(host, "getServer"), "getHosts");
    }

    public boolean isIn(Set<?> hosts) {
        return hosts.contains(host);
    }

    /** Returns the server's last handler before a host is chosen. It gives an empty 404 its page. */
    public SimpleErrorPageHandler frontHandler() throws ReflectiveOperationException {
        return (SimpleErrorPageHandler) field(field(field(get(host, "getServer"), "root"), "next"), "next");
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
