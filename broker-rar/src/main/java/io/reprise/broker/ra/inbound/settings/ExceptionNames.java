package io.reprise.broker.ra.inbound.settings;

import io.reprise.broker.model.error.DidYouMean;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A bean's outage or reject exceptions. They are compared by name, because the bean's class loader may not see a driver's classes. Immutable.
 *
 * @param names fully qualified; a nested class may follow a {@code .} or a {@code $}
 */
public record ExceptionNames(List<String> names) {
    static final ExceptionNames NONE = new ExceptionNames(List.of());

    private static final String IDENTIFIER = "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*";
    private static final Pattern CLASS_NAME = Pattern.compile(IDENTIFIER + "(\\." + IDENTIFIER + "){1,50}");

    /** The candidates for a misspelled name, because a class loader cannot list its classes. */
    private static final List<String> COMMON = List.of(
            "java.io.IOException",
            "java.net.ConnectException",
            "java.net.NoRouteToHostException",
            "java.net.SocketException",
            "java.net.SocketTimeoutException",
            "java.net.UnknownHostException",
            "java.net.http.HttpConnectTimeoutException",
            "java.net.http.HttpTimeoutException",
            "java.sql.SQLNonTransientConnectionException",
            "java.sql.SQLRecoverableException",
            "java.sql.SQLTransientConnectionException",
            "java.util.concurrent.TimeoutException",
            "jakarta.ws.rs.ProcessingException",
            "jakarta.ws.rs.ServiceUnavailableException");

    /** Returns a question that starts with a space, or nothing if no common exception has a similar name. */
    public static String suggestionFor(String unknown) {
        return COMMON.contains(unknown) ? "" : DidYouMean.ofQualified(unknown, COMMON);
    }

    /** @throws IllegalArgumentException if a part is not a fully qualified class name */
    static ExceptionNames parse(String text) {
        if (text.equalsIgnoreCase("none")) {
            return NONE;
        }
        List<String> names = Stream.of(text.split("[,;\\s]+"))
                .filter(name -> !name.isEmpty())
                .map(name -> name.replaceFirst("\\.class$", ""))
                .distinct()
                .toList();
        if (names.isEmpty() || !names.stream().allMatch(CLASS_NAME.asMatchPredicate())) {
            throw new IllegalArgumentException("not a class name");
        }
        return new ExceptionNames(names);
    }

    /** Returns the first name that is the class or a superclass of one of the exceptions. */
    public Optional<String> match(List<Throwable> chain) {
        return names.stream()
                .filter(name -> chain.stream().anyMatch(thrown -> isInstance(thrown, name)))
                .findFirst();
    }

    private static boolean isInstance(Throwable thrown, String name) {
        for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().replace('$', '.').equals(name.replace('$', '.'))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the names under which the class loader finds no exception. They may be misspelled. */
    public List<String> unknownTo(ClassLoader loader) {
        return names.stream().filter(name -> !isException(name, loader)).toList();
    }

    private static boolean isException(String name, ClassLoader loader) {
        try {
            return Throwable.class.isAssignableFrom(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError notFound) {
            int dot = name.lastIndexOf('.');
            return dot > 0 && isException(name.substring(0, dot) + "$" + name.substring(dot + 1), loader);
        }
    }
}
