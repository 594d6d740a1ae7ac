package io.reprise.broker.model.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Marks a test that starts, kills or administers a MariaDB server, which must not happen to one that the user has named. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
// it-tests/pom.xml counts this reason in the reports.
@DisabledIfSystemProperty(named = "reprise.db.url", matches = ".+", disabledReason = "needs its own database server")
public @interface NeedsOwnDatabase {}
