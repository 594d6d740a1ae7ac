package io.reprise.broker.web.condition;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a resource method that evaluates {@code If-Match} and {@code If-None-Match} with {@link Preconditions}. {@link
 * ConditionalHeaders} rejects these headers on all other methods.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Conditional {}
