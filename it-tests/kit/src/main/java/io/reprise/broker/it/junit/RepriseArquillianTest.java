package io.reprise.broker.it.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs an Arquillian class on a WildFly in replace mode, on which the broker is deployed before the application. The broker is
 * emptied before each test. The server and its database start once per JVM. Use it instead of {@code @ArquillianTest}; it needs no
 * {@code arquillian.xml}.
 *
 * <p>In the server and with {@code @RunAsClient}, parameters and {@link Injected} fields may be a {@link TestBroker}, a {@code
 * ConnectionFactory} or an {@code XAConnectionFactory}. With {@code @RunAsClient} they may also be a {@code RepriseClient}.
 * Connections that a test opens with the factory are closed after it.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.ANNOTATION_TYPE})
@ResourceLock("reprise.server")
@ExtendWith({BrokerExtension.OnServer.class, ArquillianExtension.class})
public @interface RepriseArquillianTest {
    /** Definitions files that are applied before the application is deployed; see {@link TestBroker#loadDefinitions}. */
    String[] definitions() default {};
}
