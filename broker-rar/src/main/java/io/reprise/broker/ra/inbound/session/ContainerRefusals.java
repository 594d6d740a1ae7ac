package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.ra.inbound.settlement.ContainerWait;
import io.reprise.broker.ra.jms.ExceptionChains;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a container that refuses a delivery from an application that fails to process it [WILDFLY.md 5]. It
 * matches class names and message codes, because the adapter links against no server class.
 */
final class ContainerRefusals {
    private static final Set<String> EXCEPTION_TYPES = Set.of(
            "jakarta.resource.spi.UnavailableException",
            "jakarta.resource.spi.work.WorkRejectedException",
            "org.jboss.as.ejb3.component.EJBComponentUnavailableException");

    /** The server is undeploying or suspended (0421), or no bean instance became free in time (0378). */
    private static final Set<String> WILDFLY_CODES = Set.of("WFLYEJB0421", "WFLYEJB0378");

    private static final String COMPONENT = "org.jboss.as.ee.component.BasicComponent";
    /** Passes a call to an instance that exists. */
    private static final String DISPATCHER = "org.jboss.as.ee.component.interceptors.ComponentDispatcherInterceptor";

    private static final int MAX_DEPTH = 5;

    private ContainerRefusals() {}

    /** If the {@code bean} class is in the stack trace, the application saw the message, so it is no refusal. */
    static boolean isRefusal(Throwable thrown, @Nullable Class<?> bean) {
        Throwable current = thrown;
        for (int depth = 0; current != null && depth < MAX_DEPTH; depth++) {
            if (isRefusalItself(current)) {
                return !isOnStackTrace(bean, current);
            }
            current = current.getCause();
        }
        return isCreationFailure(thrown);
    }

    /**
     * Whether the instance for {@code onMessage} could not be created: its class, constructor, injection or {@code @PostConstruct} failed.
     * A helper that {@code onMessage} calls or looks up is created after the call has reached that instance, or on another thread.
     */
    static boolean isCreationFailure(Throwable thrown) {
        return ExceptionChains.of(thrown).stream().anyMatch(ContainerRefusals::isThrownByCreation);
    }

    private static boolean isThrownByCreation(Throwable thrown) {
        List<String> callers = callersOfCreation(thrown);
        return callers.contains(BeanEndpoint.class.getName())
                && !callers.contains(DISPATCHER)
                && Collections.frequency(callers, ContainerWait.BEAN_CALL) == 1;
    }

    private static List<String> callersOfCreation(Throwable thrown) {
        try {
            return Stream.of(thrown.getStackTrace())
                    .dropWhile(frame -> !frame.getClassName().equals(COMPONENT)
                            || !frame.getMethodName().equals("constructComponentInstance"))
                    .map(StackTraceElement::getClassName)
                    .toList();
        } catch (RuntimeException brokenException) {
            return List.of();
        }
    }

    private static boolean isRefusalItself(Throwable thrown) {
        String message = thrown.getMessage();
        return EXCEPTION_TYPES.contains(thrown.getClass().getName())
                || (message != null && WILDFLY_CODES.stream().anyMatch(message::startsWith));
    }

    private static boolean isOnStackTrace(@Nullable Class<?> bean, Throwable thrown) {
        for (Class<?> type = bean; type != null && type != Object.class; type = type.getSuperclass()) {
            for (StackTraceElement frame : thrown.getStackTrace()) {
                if (frame.getClassName().equals(type.getName())) {
                    return true;
                }
            }
        }
        return false;
    }
}
