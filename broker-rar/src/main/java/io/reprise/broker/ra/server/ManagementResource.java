package io.reprise.broker.ra.server;

import java.nio.file.Path;
import java.security.PrivilegedAction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A resource of WildFly's management model. The requests count as the server's own, so that role-based access control hides
 * nothing [WILDFLY.md 60]. A read that fails, as any does during the boot, throws an {@code IllegalStateException}. Thread-safe.
 *
 * @param address types and names in turn
 */
public record ManagementResource(List<String> address) {
    public static final ManagementResource ROOT = new ManagementResource(List.of());

    private static final String MODULE = "org.jboss.as.controller";

    /** The codes for a resource that has been removed, and for a type of child that it cannot have. */
    private static final List<String> ABSENT = List.of("WFLYCTL0216", "WFLYCTL0217", "WFLYCTL0206");

    /** Returns the resources at a path such as {@code subsystem=ejb3/thread-pool=*}. */
    public Stream<ManagementResource> find(String path) {
        Stream<ManagementResource> found = Stream.of(this);
        for (String step : path.split("/", -1)) {
            String[] typeAndName = step.split("=", 2);
            found = found.flatMap(parent -> parent.children(typeAndName[0], typeAndName[1]));
        }
        return found;
    }

    /** Like {@link #find}, below each deployment and each of its modules. */
    public static Stream<ManagementResource> findInDeployments(String path) {
        return ROOT.find("deployment=*")
                .flatMap(deployment -> Stream.concat(Stream.of(deployment), deployment.find("subdeployment=*")))
                .flatMap(module -> module.find(path));
    }

    private Stream<ManagementResource> children(String type, String wanted) {
        return textsOf(call("read-children-names", Map.of("child-type", type))).stream()
                .filter(name -> wanted.equals("*") || wanted.equals(name))
                .map(name -> new ManagementResource(
                        Stream.concat(address.stream(), Stream.of(type, name)).toList()));
    }

    public String name() {
        return address.get(address.size() - 1);
    }

    /** Returns the deployment of a resource that {@link #findInDeployments} has found. */
    public String deployment() {
        return address.get(1);
    }

    /** Returns an attribute with its expressions resolved; empty if it is undefined. */
    public String text(String attribute) {
        return attribute(attribute).map(value -> value.call("asString").text()).orElse("");
    }

    public boolean isTrue(String attribute) {
        return Boolean.parseBoolean(text(attribute));
    }

    public List<String> texts(String attribute) {
        return textsOf(attribute(attribute));
    }

    private Optional<ServerObject> attribute(String name) {
        return call("read-attribute", Map.of("name", name, "resolve-expressions", "true"));
    }

    private static List<String> textsOf(Optional<ServerObject> list) {
        return list.stream()
                .flatMap(node -> node.call("asList").elements().stream())
                .map(element -> element.call("asString").text())
                .toList();
    }

    private Optional<ServerObject> call(String operation, Map<String, String> parameters) {
        return send(operation, () -> request(operation, parameters));
    }

    private interface Request {
        ServerObject build() throws ReflectiveOperationException;
    }

    private Optional<ServerObject> send(String operation, Request request) {
        if (ServerController.isBooting()) {
            throw new IllegalStateException("The management model cannot be read while the server starts");
        }
        try {
            ServerObject response = execute(request.build());
            if (response.call("get", "outcome").call("asString").text().equals("success")) {
                return Optional.of(response.call("get", "result"))
                        .filter(result -> result.call("isDefined").isTrue());
            }
            String failure =
                    response.call("get", "failure-description").call("asString").text();
            if (ABSENT.stream().anyMatch(failure::startsWith)) {
                return Optional.empty();
            }
            throw new IllegalStateException("Cannot run " + operation + " on " + address + ": " + failure);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Cannot run " + operation + " on " + address + ": " + Objects.requireNonNullElse(e.getCause(), e),
                    e);
        }
    }

    /** Returns the absolute path of a resource that has the attributes {@code path} and {@code relative-to}. */
    Optional<Path> resolvePath() {
        return call("resolve-path", Map.of())
                .map(path -> Path.of(path.call("asString").text()));
    }

    /** Runs operations without parameters as one change, and throws an {@code IllegalStateException} if it fails. */
    static void runTogether(Map<ManagementResource, String> operations) {
        ROOT.send(operations.values().toString(), () -> {
            ServerObject composite = ROOT.request("composite", Map.of());
            ServerObject steps = composite.call("get", "steps").call("setEmptyList");
            for (Map.Entry<ManagementResource, String> step : operations.entrySet()) {
                steps.call(
                        "add", step.getKey().request(step.getValue(), Map.of()).value());
            }
            return composite;
        });
    }

    private ServerObject request(String operation, Map<String, String> parameters) throws ReflectiveOperationException {
        ServerObject request = new ServerObject(ServerClass.of(MODULE, "org.jboss.dmr.ModelNode")
                .type()
                .getConstructor()
                .newInstance());
        request.call("get", "operation").call("set", operation);
        parameters.forEach((name, value) -> request.call("get", name).call("set", value));
        ServerObject steps = request.call("get", "address").call("setEmptyList");
        for (int i = 0; i < address.size(); i += 2) {
            steps.call("add", address.get(i), address.get(i + 1));
        }
        return request;
    }

    private static ServerObject execute(ServerObject request) throws ReflectiveOperationException {
        ServerObject controller = ServerController.modelController();
        PrivilegedAction<Object> read = () ->
                controller.call("execute", request.value(), null, null, null).as(Object.class);
        return ServerClass.of(MODULE, MODULE + ".access.InVmAccess").call("runInVm", read);
    }

    /** A hidden resource looks like an absent one, so this reads one that every server has, and that only its administrators see. */
    static void probe() {
        if (ROOT.find("core-service=management/access=authorization")
                .allMatch(access -> access.text("provider").isEmpty())) {
            throw new IllegalStateException("The server hides its management model from the broker");
        }
    }
}
