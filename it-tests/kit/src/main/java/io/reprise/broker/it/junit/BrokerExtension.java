package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.driver.DriverCall;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts the broker, empties it before each test, and injects its clients. JUnit creates one for each annotated class. */
abstract class BrokerExtension<A extends Annotation>
        implements BeforeAllCallback,
                TestInstancePreConstructCallback,
                TestInstancePostProcessor,
                ParameterResolver,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback {
    private final Class<A> annotation;
    private final Function<A, String[]> definitions;
    private final OpenConnections connections = new OpenConnections();
    private final Map<Class<?>, Object> injectable = new LinkedHashMap<>();
    private @Nullable Class<?> outermostClass;

    /** Whether the current test began with a new instance, whose constructor may have opened connections. */
    private boolean constructedForTest;

    BrokerExtension(Class<A> annotation, Function<A, String[]> definitions) {
        this.annotation = annotation;
        this.definitions = definitions;
    }

    abstract TestEnvironment environment();

    /** Whether this JVM prepares the broker for the class. */
    boolean beginsClass() {
        return true;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IllegalAccessException {
        begin(context.getRequiredTestClass());
        inject(context.getRequiredTestClass(), null);
    }

    /** A class with one instance for all tests is constructed before {@link #beforeAll}. */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        begin(factory.getTestClass());
        if (context.getTestInstanceLifecycle().orElse(null) != TestInstance.Lifecycle.PER_CLASS
                && factory.getOuterInstance().isEmpty()) {
            connections.beginTest();
            constructedForTest = true;
        }
    }

    private void begin(Class<?> testClass) {
        List<String> files = AnnotationSupport.findAnnotation(testClass, annotation)
                .map(found -> List.of(definitions.apply(found)))
                .orElse(List.of());
        SharedDataSource datasource = AnnotationSupport.findAnnotation(testClass, SharedDataSource.class)
                .orElse(null);
        if (outermostClass != null) {
            if (testClass != outermostClass && datasource != null) {
                throw new ExtensionConfigurationException(
                        testClass.getName() + " shares the database of its outer class. Move @SharedDataSource there");
            }
            if (testClass != outermostClass && !files.isEmpty()) {
                throw new ExtensionConfigurationException(
                        testClass.getName()
                                + " shares the broker of its outer class. Call loadDefinitions in a @BeforeEach method instead");
            }
            return;
        }
        outermostClass = testClass;
        TestEnvironment environment = environment();
        TestBroker broker = new TestBroker(environment.driver(), environment.files());
        Object factory = connections.track(environment.factory());
        injectable.put(TestBroker.class, broker);
        injectable.put(ConnectionFactory.class, factory);
        injectable.put(XAConnectionFactory.class, factory);
        injectable.putAll(environment.services());
        if (beginsClass()) {
            environment.driver().beginClass();
            files.forEach(broker::loadDefinitions);
        }
        TestDatabase database = environment.databases().prepare(datasource);
        if (database != null) {
            injectable.put(TestDatabase.class, database);
        }
    }

    @Override
    public void postProcessTestInstance(Object test, ExtensionContext context) throws IllegalAccessException {
        inject(test.getClass(), test);
    }

    /** Sets an instance's fields, or without one the static fields. */
    private void inject(Class<?> testClass, @Nullable Object test) throws IllegalAccessException {
        Predicate<Field> isDue = field -> Modifier.isStatic(field.getModifiers()) == (test == null);
        for (Field field : AnnotationSupport.findAnnotatedFields(testClass, Injected.class, isDue)) {
            Object value = find(field.getType());
            if (value == null) {
                throw new ExtensionConfigurationException("Cannot inject " + field
                        + ". Allowed: fields of the types "
                        + injectable.keySet().stream().map(Class::getSimpleName).toList());
            }
            field.setAccessible(true);
            field.set(test, value);
        }
    }

    private @Nullable Object find(Class<?> type) {
        if (type == TestDatabase.class && !injectable.containsKey(type)) {
            throw new ExtensionConfigurationException("A TestDatabase needs @SharedDataSource on the test class");
        }
        return injectable.get(type);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        // An annotated parameter belongs to another extension, such as a mock.
        return parameter.getParameter().getAnnotations().length == 0
                && find(parameter.getParameter().getType()) != null;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return Objects.requireNonNull(injectable.get(parameter.getParameter().getType()));
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (!constructedForTest) {
            connections.beginTest();
        }
        constructedForTest = false;
        environment().driver().beginTest();
        // The broker is empty now, so no bean is still writing.
        if (injectable.get(TestDatabase.class) instanceof TestDatabase database) {
            database.beginTest();
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        connections.endTest();
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (context.getRequiredTestClass() == outermostClass) {
            connections.endClass();
            if (injectable.containsKey(TestDatabase.class)) {
                // Removes the class's datasource, so that a kept server is left as it was.
                environment().databases().prepare(null);
            }
        }
    }

    static final class Embedded extends BrokerExtension<RepriseTest> {
        private static final Supplier<TestEnvironment> BROKER = TestEnvironment.once(Embedded::start);

        Embedded() {
            super(RepriseTest.class, RepriseTest::definitions);
        }

        private static TestEnvironment start() {
            if (Embedded.class.getResource("/io/reprise/broker/it/EmbeddedBroker.class") == null) {
                throw new ExtensionConfigurationException(
                        "@RepriseTest needs the dependency io.reprise.broker:reprise-embedded");
            }
            return EmbeddedEnvironment.start();
        }

        @Override
        TestEnvironment environment() {
            return BROKER.get();
        }
    }

    /** Runs in the test's JVM, and again in the server for each test that runs there. */
    static final class OnServer extends BrokerExtension<RepriseArquillianTest> {
        private static final boolean IN_SERVER = System.getProperty(DriverCall.SECRET) != null;
        private static final Supplier<TestEnvironment> BROKER =
                TestEnvironment.once(() -> IN_SERVER ? inServer() : ServerEnvironment.startForArquillian());

        OnServer() {
            super(RepriseArquillianTest.class, RepriseArquillianTest::definitions);
        }

        private static TestEnvironment inServer() {
            return new TestEnvironment(
                    DriverCall.remoteDriver(
                            Integer.getInteger("jboss.http.port"), System.getProperty(DriverCall.SECRET)),
                    new TestFiles(System.getProperty(TestFiles.PROPERTY)),
                    () -> lookUp("java:/ConnectionFactory"),
                    Map.of(),
                    wanted -> wanted == null ? null : databaseInServer());
        }

        private static TestDatabase databaseInServer() {
            DataSource datasource = (DataSource) lookUp(TestDatabase.JNDI_NAME);
            return new TestDatabase(datasource::getConnection, System.getProperty(TestDatabase.COPIES_PROPERTY));
        }

        @SuppressWarnings("BanJNDI") // constant names in the server's local JNDI tree
        private static Object lookUp(String name) {
            try {
                return InitialContext.doLookup(name);
            } catch (NamingException e) {
                throw new IllegalStateException("The server has no " + name, e);
            }
        }

        @Override
        TestEnvironment environment() {
            return BROKER.get();
        }

        @Override
        boolean beginsClass() {
            return !IN_SERVER;
        }
    }
}
