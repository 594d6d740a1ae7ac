package io.reprise.broker.web.openapi;

import io.reprise.broker.web.application.RepriseApplication;
import io.reprise.broker.web.broker.JndiBrokerSource;
import io.reprise.broker.web.condition.Conditional;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A JAX-RS resource method, as its annotations declare it.
 *
 * @param verb e.g. {@code GET}
 * @param path the template, without a leading or trailing slash
 */
record ResourceMethod(Class<?> resource, Method method, String verb, String path) {
    /** Returns all resource methods of the application, sorted by path and verb. */
    static List<ResourceMethod> all() {
        return new RepriseApplication(new JndiBrokerSource(), InstantSource.system())
                .getSingletons().stream()
                        .map(Object::getClass)
                        .filter(resource -> resource.isAnnotationPresent(Path.class))
                        .flatMap(ResourceMethod::of)
                        .sorted(Comparator.comparing(ResourceMethod::path).thenComparing(ResourceMethod::verb))
                        .toList();
    }

    private static Stream<ResourceMethod> of(Class<?> resource) {
        return Arrays.stream(resource.getDeclaredMethods())
                .flatMap(method -> verb(method)
                        .map(verb -> new ResourceMethod(resource, method, verb, fullPath(resource, method))));
    }

    private static Stream<String> verb(Method method) {
        return Arrays.stream(method.getAnnotations())
                .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
                .filter(Objects::nonNull)
                .map(HttpMethod::value);
    }

    private static String fullPath(Class<?> resource, Method method) {
        String root = resource.getAnnotation(Path.class).value();
        Path methodPath = method.getAnnotation(Path.class);
        return methodPath == null ? root : root + "/" + methodPath.value();
    }

    /** Returns {@code Class.method}, which identifies the method in error messages and in the lists of descriptions. */
    String name() {
        return resource.getSimpleName() + "." + method.getName();
    }

    /** Returns the allowed roles, or an empty list if every authenticated user is allowed. */
    List<String> roles() {
        RolesAllowed allowed = method.getAnnotation(RolesAllowed.class);
        return allowed == null ? List.of() : List.of(allowed.value());
    }

    boolean takesBody() {
        return Arrays.asList(method.getParameterTypes()).contains(InputStream.class);
    }

    /** Returns whether the method evaluates {@code If-Match} and {@code If-None-Match}. */
    boolean isConditional() {
        return method.isAnnotationPresent(Conditional.class);
    }

    boolean isSemp() {
        return path.startsWith("SEMP/");
    }
}
