package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.driver.BrokerDriver;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A running broker, as the JVM of a test reaches it.
 *
 * @param factory creates the connection factory, when a test first opens a connection
 * @param services further objects to inject, by type
 */
record TestEnvironment(
        BrokerDriver driver,
        TestFiles files,
        Supplier<Object> factory,
        Map<Class<?>, Object> services,
        Databases databases) {

    /** Prepares the application's database at the start of each class. */
    interface Databases {
        /** Returns null if the class asks for none. */
        @Nullable
        TestDatabase prepare(@Nullable SharedDataSource wanted);
    }

    /** Returns a supplier that creates its value once. A failure is repeated, so that a broken start is not tried for every class. */
    static <T> Supplier<T> once(Supplier<T> creation) {
        return new Supplier<>() {
            private @Nullable T value;
            private @Nullable RuntimeException failure;

            @Override
            public synchronized T get() {
                if (failure != null) {
                    throw new IllegalStateException("It failed earlier in this run: " + failure.getMessage(), failure);
                }
                try {
                    if (value == null) {
                        value = creation.get();
                    }
                    return value;
                } catch (RuntimeException e) {
                    failure = e;
                    throw e;
                }
            }
        };
    }
}
