package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.Queries;
import io.reprise.broker.engine.cluster.Routes;
import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.cluster.body.LinkedBodies;
import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates management handles that find the VPN's owner at every call. Thread-safe, as are the handles. */
public final class RoutedManagement {
    private final Routes routes;
    private final String vpnName;

    private RoutedManagement(Routes routes, String vpnName) {
        this.routes = routes;
        this.vpnName = vpnName;
    }

    public static VpnManagement of(Routes routes, String vpnName) {
        return new RoutedManagement(routes, vpnName).handle(VpnManagement.class, CallChain.EMPTY);
    }

    /** Returns a {@link Replay} for all VPNs. The first argument of each of its methods is the caller. */
    public static Replay replay(Routes routes) {
        return proxy(Replay.class, step -> {
            Caller caller = (Caller) Objects.requireNonNull(step.arguments().get(0), "caller");
            return step.invoke(of(routes, caller.vpnName()).replay());
        });
    }

    /** Returns a handle whose calls fail once this link has ended. */
    public static VpnManagement over(Link link) {
        return over(link, VpnManagement.class, CallChain.EMPTY);
    }

    private static <T> T over(Link link, Class<T> type, CallChain chain) {
        return proxy(
                type,
                step -> switch (step.method().getAnnotation(Forwarded.class).value()) {
                    case HANDLE -> over(link, step.method().getReturnType(), chain.then(step));
                    default -> callOwner(chain.then(step), link);
                });
    }

    private <T> T handle(Class<T> type, CallChain chain) {
        return proxy(type, step -> call(step.method(), chain.then(step)));
    }

    private @Nullable Object call(Method method, CallChain chain) {
        Supplier<@Nullable Object> local = () -> chain.run(new LocalManagement(routes.local(), vpnName));
        Function<Link, @Nullable Object> remote = link -> callOwner(chain, link);
        return switch (method.getAnnotation(Forwarded.class).value()) {
            case HANDLE -> handle(method.getReturnType(), chain);
            case STATUS -> Queries.withoutWaiting(routes, vpnName, local, remote);
            case QUERY -> Queries.atOwner(routes, vpnName, local, remote);
            case CHANGE -> routes.call(vpnName, local, remote);
        };
    }

    private static @Nullable Object callOwner(CallChain chain, Link link) {
        if (chain.readsEndpointStatistics()) {
            SendBarrier.of(link).awaitForStatistics(ReadStart.nanos());
        }
        return withReadableBody(chain.readResult(link.call(ServiceId.MANAGEMENT, chain.encode(link))), link);
    }

    private static @Nullable Object withReadableBody(@Nullable Object result, Link link) {
        return result instanceof Optional<?> found && found.orElse(null) instanceof Message message
                ? Optional.of(message.receivedFrom(LinkedBodies.of(link)))
                : result;
    }

    private static <T> T proxy(Class<T> type, Function<CallChain.Step, @Nullable Object> calls) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "toString" -> "Routed " + type.getSimpleName();
                    default ->
                        calls.apply(new CallChain.Step(
                                method,
                                Arrays.<@Nullable Object>asList(arguments == null ? new Object[0] : arguments)));
                }));
    }
}
