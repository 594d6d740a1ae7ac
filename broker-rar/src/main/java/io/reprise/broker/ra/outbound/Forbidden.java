package io.reprise.broker.ra.outbound;

import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;

/** Creates the exceptions for methods that applications in a container must not call [JMS 3.1 §12.2]. */
final class Forbidden {
    private Forbidden() {}

    static IllegalStateException inContainer(String methodName) {
        return new IllegalStateException(text(methodName));
    }

    static IllegalStateRuntimeException inContainerUnchecked(String methodName) {
        return new IllegalStateRuntimeException(text(methodName));
    }

    private static String text(String methodName) {
        return methodName + ": not allowed in a container; use a message-driven bean";
    }
}
