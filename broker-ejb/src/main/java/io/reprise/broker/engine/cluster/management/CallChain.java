package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.vpn.Caller;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls that start at {@link VpnManagement}, each on the result of the previous one, as in {@code administration().objects().find(name)}.
 * Every request carries its whole chain, so the owner keeps no state and a handle survives a failover.
 */
record CallChain(List<Step> steps) {
    static final CallChain EMPTY = new CallChain(List.of());

    private static final Set<String> ENDPOINT_STATISTICS = Set.of("endpointStatistics", "endpointHealth", "ofEndpoint");

    record Step(Method method, List<@Nullable Object> arguments) {
        @Nullable
        Object invoke(@Nullable Object target) {
            try {
                return method.invoke(target, arguments.toArray());
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("Cannot call " + method, e);
            }
        }
    }

    /**
     * Whether it reads the statistics of one endpoint. The caller's node waits for its own sends before such a call, because only it knows
     * when the call is one row of a list; see {@link io.reprise.broker.model.spi.ReadStart}.
     */
    boolean readsEndpointStatistics() {
        return ENDPOINT_STATISTICS.contains(steps.get(steps.size() - 1).method().getName());
    }

    CallChain then(Step next) {
        return new CallChain(Stream.concat(steps.stream(), Stream.of(next)).toList());
    }

    @Nullable
    Object run(VpnManagement start) {
        Object result = start;
        for (Step step : steps) {
            result = step.invoke(result);
        }
        return result;
    }

    byte[] encode(Link link) {
        WireWriter out = new WireWriter(256);
        for (Step step : steps) {
            SinceLevel since = step.method().getAnnotation(SinceLevel.class);
            FormatLevel level = since != null && since.negotiated() ? link.negotiatedLevel() : link.formatLevel();
            level.require(
                    FormatLevel.of(step.method()),
                    "The operation " + step.method().getName());
            out.writeString(ForwardedMethods.signature(step.method()));
            Type[] types = step.method().getGenericParameterTypes();
            for (int i = 0; i < types.length; i++) {
                ValueCodec.ofType(types[i])
                        .at(types[i].equals(Caller.class) ? link.negotiatedLevel() : level)
                        .writeNullable(out, step.arguments().get(i));
            }
        }
        return out.toByteArray();
    }

    static CallChain read(WireReader in) {
        List<Step> steps = new ArrayList<>();
        do {
            Method method = ForwardedMethods.find(in.readString());
            List<@Nullable Object> arguments = new ArrayList<>();
            for (Type type : method.getGenericParameterTypes()) {
                arguments.add(ValueCodec.ofType(type).readNullable(in));
            }
            steps.add(new Step(method, arguments));
        } while (in.hasMore());
        return new CallChain(steps);
    }

    byte[] encodeResult(@Nullable Object result, FormatLevel level) {
        return result == null ? new byte[0] : resultCodec().at(level).encode(result);
    }

    @Nullable
    Object readResult(WireReader in) {
        return in.hasMore() ? resultCodec().read(in) : null;
    }

    private ValueCodec<Object> resultCodec() {
        return ValueCodec.ofType(steps.get(steps.size() - 1).method().getGenericReturnType());
    }
}
