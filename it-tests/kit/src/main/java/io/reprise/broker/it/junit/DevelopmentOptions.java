package io.reprise.broker.it.junit;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The {@code reprise.dev.…} properties of the {@link DevelopmentMode}.
 *
 * @param archive {@code reprise.dev.archive}: the application
 * @param httpPort {@code reprise.dev.port}: 0 for a free one
 * @param definitions those of the test class {@code reprise.dev.test}
 * @param datasource that of the same class, or null if it has none
 */
record DevelopmentOptions(
        Path archive,
        int httpPort,
        List<String> definitions,
        @Nullable SharedDataSource datasource) {
    private static final String ARCHIVE = "reprise.dev.archive";
    private static final String PORT = "reprise.dev.port";
    private static final String TEST = "reprise.dev.test";

    /** @throws IllegalArgumentException with a bad property, its value and the allowed values */
    static DevelopmentOptions of(Properties properties) {
        Class<?> test = testClass(properties.getProperty(TEST, "").strip());
        RepriseArquillianTest server = AnnotationSupport.findAnnotation(test, RepriseArquillianTest.class)
                .orElseThrow(() -> notATest(test.getName()));
        return new DevelopmentOptions(
                Path.of(Objects.requireNonNull(properties.getProperty(ARCHIVE), ARCHIVE + " is not set")),
                port(properties.getProperty(PORT, "").strip()),
                List.of(server.definitions()),
                AnnotationSupport.findAnnotation(test, SharedDataSource.class).orElse(null));
    }

    private static Class<?> testClass(String name) {
        try {
            return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException missing) {
            throw notATest(name);
        }
    }

    private static IllegalArgumentException notATest(String name) {
        return new IllegalArgumentException("The property " + TEST + " in pom.xml is '" + name
                + "'; allowed: the full name of a class that is marked @RepriseArquillianTest");
    }

    private static int port(String text) {
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 65_535) {
            throw new IllegalArgumentException(PORT + " is '" + text + "'; allowed: a number from 0 to 65535");
        }
        return Integer.parseInt(text);
    }
}
