package io.reprise.broker.it.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives the application of a {@link RepriseArquillianTest} a datasource on an empty schema of the broker's MariaDB. Beans and senders
 * share their transactions with it, and tests can inject a {@link TestDatabase}. Before each test, the tables get back the rows that
 * they had before the first one.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.ANNOTATION_TYPE})
public @interface SharedDataSource {
    /** The JNDI name that the application uses, such as {@code java:jboss/datasources/Shop}. */
    String name();

    /** SQL scripts in UTF-8 that run in order before the application is deployed. Each is a test resource or a path. */
    String[] sql() default {};
}
