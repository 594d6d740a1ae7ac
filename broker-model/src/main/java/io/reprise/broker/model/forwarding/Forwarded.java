package io.reprise.broker.model.forwarding;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a method that a cluster node forwards to the node that owns the VPN, and says whether the call may be repeated. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Forwarded {
    Kind value();

    enum Kind {
        /** Has side effects. If its answer is lost, the outcome is reported as unknown. */
        CHANGE,
        /** Has no side effects, and is repeated at the next owner if its answer is lost. */
        QUERY,
        /** A query that never waits for an owner: the local engine answers it while there is none. */
        STATUS,
        /** Returns another forwarded interface. Nothing is sent until a method of the result is called. */
        HANDLE
    }
}
