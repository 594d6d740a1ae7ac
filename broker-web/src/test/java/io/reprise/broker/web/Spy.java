package io.reprise.broker.web;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.Replay;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decorates the engine's SPI objects. Every call is recorded and forwarded, unless a test has intercepted the method to inject a fault.
 * Thread-safe.
 */
public final class Spy {
    private static final Set<Class<?>> DECORATED = Set.of(
            VpnSpi.class,
            AdministrationSpi.class,
            ConsumerFlow.class,
            ConsumerSession.class,
            LiveSubjects.class,
            LiveSubscription.class,
            EndpointMessages.class,
            Replay.class,
            RoutingSpi.class,
            RedeliverySpi.class,
            VpnEndpoints.class,
            ReplayLogAdministration.class,
            ReplayLog.class);

    private final Collection<Call> calls = new ConcurrentLinkedQueue<>();
    private final Map<String, Interceptor> interceptors = new ConcurrentHashMap<>();

    /** Runs in place of a method. */
    public interface Interceptor {
        @Nullable
        Object intercept(Call call) throws Throwable;
    }

    <T> T decorate(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Call call = new Call(target, method, arguments == null ? new Object[0] : arguments);
                    calls.add(call);
                    Object result = interceptors
                            .getOrDefault(key(type, call.name()), Call::proceed)
                            .intercept(call);
                    call.returned(result);
                    Class<?> returned = method.getReturnType();
                    return result != null && DECORATED.contains(returned) ? decorate(returned, result) : result;
                }));
    }

    /** Replaces any earlier interceptor of the method. */
    public void intercept(Class<?> type, String method, Interceptor interceptor) {
        requireMethods(type, method);
        interceptors.put(key(type, method), interceptor);
    }

    /** Makes a method throw without reaching the engine. */
    public void refuse(Class<?> type, String method, ErrorCode code) {
        intercept(type, method, call -> {
            throw new BrokerException(code, "injected fault");
        });
    }

    /** Lets calls reach the engine again. */
    public void restore(Class<?> type, String... methods) {
        Stream.of(methods).forEach(method -> intercept(type, method, Call::proceed));
    }

    /** All calls, in the order in which they began. */
    public Stream<Call> calls() {
        return calls.stream();
    }

    /** The calls of the given methods. */
    public Stream<Call> calls(Class<?> type, String... methods) {
        requireMethods(type, methods);
        Set<String> names = Set.of(methods);
        return calls().filter(call -> type.isInstance(call.target()) && names.contains(call.name()));
    }

    /** Uses the declaring interface, so that an inherited method is intercepted through all of its subtypes. */
    private static String key(Class<?> type, String method) {
        return Stream.of(type.getMethods())
                .filter(each -> each.getName().equals(method))
                .map(each -> each.getDeclaringClass().getName() + "." + method)
                .findFirst()
                .orElse(method);
    }

    /** A misspelled name would make "was never called" assertions pass. */
    private static void requireMethods(Class<?> type, String... methods) {
        if (!Stream.of(type.getMethods()).map(Method::getName).toList().containsAll(List.of(methods))) {
            throw new IllegalArgumentException(type + " lacks one of " + List.of(methods));
        }
    }
}
