package io.reprise.broker.model.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Marks a test that needs a POSIX shell, signals or file permissions. A build on a named database, as on Windows, skips it. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
// it-tests/pom.xml counts this reason in the reports.
@DisabledIfSystemProperty(named = "reprise.db.url", matches = ".+", disabledReason = "needs POSIX")
public @interface NeedsPosix {}
