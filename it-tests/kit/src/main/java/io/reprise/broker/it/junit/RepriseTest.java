package io.reprise.broker.it.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Gives a JUnit 5 class an embedded broker, which is emptied before each test. The broker and its database start once per JVM.
 * It needs {@code reprise-embedded} on the class path.
 *
 * <p>Parameters and {@link Injected} fields may be a {@link TestBroker}, a {@code ConnectionFactory}, an {@code XAConnectionFactory}
 * or a {@code Broker}. Connections that a test opens with the factory are closed after it.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.ANNOTATION_TYPE})
@ResourceLock("reprise.embedded")
@ExtendWith(BrokerExtension.Embedded.class)
public @interface RepriseTest {
    /** Definitions files that hold for all tests of the class; see {@link TestBroker#loadDefinitions}. */
    String[] definitions() default {};
}
