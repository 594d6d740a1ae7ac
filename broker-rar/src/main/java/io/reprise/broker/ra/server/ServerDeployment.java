package io.reprise.broker.ra.server;

import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An enabled deployment of this server [WILDFLY.md 90]. Its methods fail as those of {@link ManagementResource} do. Thread-safe. */
public record ServerDeployment(ManagementResource resource, String runtimeName) {
    private static final String MODULE_PREFIX = "deployment.";

    /** Leaves out the broker and its JDBC driver. */
    public static List<ServerDeployment> all() {
        return ManagementResource.ROOT
                .find("deployment=*")
                .filter(resource -> resource.isTrue("enabled"))
                .map(resource -> new ServerDeployment(resource, resource.text("runtime-name")))
                .filter(deployment -> !deployment.hasModule(moduleOf(ServerDeployment.class.getClassLoader()))
                        && !deployment.runtimeName.equals("reprise-mariadb-driver.jar"))
                .toList();
    }

    /** Returns a name such as {@code deployment.shop.ear.orders.jar}; empty if the loader has none. */
    public static String moduleOf(@Nullable ClassLoader loader) {
        return loader == null
                ? ""
                : Objects.requireNonNullElse(loader.getName(), "").replaceFirst("@[^@]*$", "");
    }

    public boolean hasModule(String module) {
        return (module + ".").startsWith(MODULE_PREFIX + runtimeName + ".");
    }

    public String name() {
        return resource.name();
    }

    public boolean isRunning() {
        return resource.text("status").equals("OK");
    }

    /** A redeployment replaces the deployment's root service. While there is none, the result is empty. */
    public Optional<String> startId() {
        return startIdOf(runtimeName);
    }

    /** Returns the {@link #startId} of the deployment that has a module. It makes no management call, so it works during an undeployment. */
    static Optional<String> startIdOfModule(String module) {
        if (!module.startsWith(MODULE_PREFIX)) {
            return Optional.empty();
        }
        return startIdOf(module.substring(MODULE_PREFIX.length()))
                .or(() -> startIdOfModule(module.substring(0, module.lastIndexOf('.'))));
    }

    private static Optional<String> startIdOf(String runtimeName) {
        try {
            Object service = ServerServices.controller("jboss", "deployment", "unit", runtimeName);
            RuntimeMXBean jvm = ManagementFactory.getRuntimeMXBean();
            return Optional.of(jvm.getPid() + "-" + jvm.getStartTime() + "-" + System.identityHashCode(service));
        } catch (ReflectiveOperationException absent) {
            return Optional.empty();
        }
    }

    /** Returns the classes of all its message-driven beans, whether or not they are active. */
    public Stream<String> beanClasses() {
        return Stream.concat(Stream.of(resource), resource.find("subdeployment=*"))
                .flatMap(module -> module.find("subsystem=ejb3/message-driven-bean=*"))
                .map(bean -> bean.text("component-class-name"));
    }
}
