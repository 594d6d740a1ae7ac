package io.reprise.broker.model.forwarding;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a stored or linked format that brokers of a lower format level cannot read: a record, a trailing record component, an enum
 * constant, an entity, a forwarded method, or a method that writes new bytes. See CONTRIBUTING.md.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.FIELD, ElementType.RECORD_COMPONENT})
public @interface SinceLevel {

    /** The number of the first format level that has it. */
    int value();

    /** For an enum constant, the older one that a link sends instead below that level, which may fall back in turn. Without one, sending is refused. */
    String fallback() default "";

    /** For a record component, whether a link drops its value below that level. Otherwise only an empty value can be sent. */
    boolean optional() default false;

    /** For a forwarded query, whether a link also sends it below that level, provided that the owner's release knows it. */
    boolean negotiated() default false;
}
