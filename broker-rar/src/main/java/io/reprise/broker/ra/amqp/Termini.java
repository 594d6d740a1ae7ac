package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.amqp.message.Address;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.qpid.protonj2.types.DescribedType;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnknownDescribedType;
import org.apache.qpid.protonj2.types.UnsignedInteger;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.DeleteOnClose;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.messaging.Released;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.messaging.TerminusExpiryPolicy;
import org.jspecify.annotations.Nullable;

/** Reads the capabilities and filters of sources and targets. */
final class Termini {
    static final Symbol SHARED = Symbol.valueOf("shared");
    static final Symbol GLOBAL = Symbol.valueOf("global");
    static final Symbol TOPIC = Symbol.valueOf("topic");

    static final Symbol COPY = Symbol.valueOf("copy");

    /** The properties of every dynamic node, whatever the client asked for [AMQP 1.0 §3.5.9]. */
    static final Map<Symbol, Object> DYNAMIC_NODE =
            Map.of(Symbol.valueOf("lifetime-policy"), DeleteOnClose.getInstance());

    private static final Symbol TEMPORARY_TOPIC = Symbol.valueOf("temporary-topic");
    private static final Symbol MOVE = Symbol.valueOf("move");
    private static final List<Object> SELECTOR =
            List.of(Symbol.valueOf("apache.org:selector-filter:string"), UnsignedLong.valueOf(0x0000468C_00000004L));
    private static final List<Object> NO_LOCAL =
            List.of(Symbol.valueOf("apache.org:no-local-filter:list"), UnsignedLong.valueOf(0x0000468C_00000003L));

    private Termini() {}

    static boolean has(Symbol @Nullable [] capabilities, Symbol wanted) {
        return capabilities != null && Arrays.asList(capabilities).contains(wanted);
    }

    static boolean isTopic(Symbol @Nullable [] capabilities) {
        return has(capabilities, TOPIC) || has(capabilities, TEMPORARY_TOPIC);
    }

    static Address address(Source source) {
        if (source.getAddress() == null) {
            throw new BrokerException(ErrorCode.MISSING_PARAMETER, "The link's source has no address");
        }
        return Address.parse(source.getAddress(), isTopic(source.getCapabilities()));
    }

    static boolean isBrowser(@Nullable Source source) {
        return source != null
                && source.getAddress() != null
                && COPY.equals(source.getDistributionMode())
                && address(source).queue();
    }

    /** The source for the broker's attach, which states what is in effect instead of what was asked for [AMQP 1.0 §3.5.3]. */
    static Source inEffect(Source requested) {
        boolean queue = address(requested).queue();
        Source source =
                requested.copy().setDefaultOutcome(Released.getInstance()).setDistributionMode(queue ? MOVE : COPY);
        if (requested.getFilter() != null) {
            Map<Symbol, Object> filters = new LinkedHashMap<>(requested.getFilter());
            filters.values().removeIf(filter -> !isFilter(filter, SELECTOR) && (queue || !isFilter(filter, NO_LOCAL)));
            source.setFilter(filters);
        }
        return queue
                ? source
                : source.setExpiryPolicy(subscriptionExpiry(requested)).setTimeout(UnsignedInteger.ZERO);
    }

    /** A durable subscription outlives its link unless the client asks otherwise; {@code session-end} is merely the default. */
    private static TerminusExpiryPolicy subscriptionExpiry(Source requested) {
        boolean atDetach = requested.getExpiryPolicy() == TerminusExpiryPolicy.LINK_DETACH
                && (requested.getTimeout() == null || requested.getTimeout().longValue() == 0);
        return atDetach || !isDurable(requested) ? TerminusExpiryPolicy.LINK_DETACH : TerminusExpiryPolicy.NEVER;
    }

    static boolean isDurable(Source source) {
        return source.getDurable() != null && source.getDurable() != TerminusDurability.NONE;
    }

    /** A source that lists no outcomes gets {@code rejected} too, because stock clients list none and expect it. */
    static boolean supportsRejection(@Nullable Source source) {
        return source == null
                || source.getOutcomes() == null
                || source.getOutcomes().length == 0
                || has(source.getOutcomes(), Rejected.DESCRIPTOR_SYMBOL);
    }

    /** Returns the source's selector; empty if it has none. */
    static String selector(Source source) {
        List<DescribedType> selectors = filters(source, SELECTOR);
        if (selectors.isEmpty()) {
            return "";
        }
        if (selectors.size() == 1 && selectors.get(0).getDescribed() instanceof String text) {
            return text.strip();
        }
        throw new BrokerException(
                ErrorCode.INVALID_SELECTOR, "A source may have one selector filter, which must be a string");
    }

    static Map<Symbol, Object> selectorFilter(String selector) {
        return selector.isEmpty()
                ? Map.of()
                : Map.of(Symbol.valueOf("jms-selector"), new UnknownDescribedType(SELECTOR.get(1), selector));
    }

    static boolean isNoLocal(Source source) {
        return !filters(source, NO_LOCAL).isEmpty();
    }

    private static List<DescribedType> filters(Source source, List<Object> descriptors) {
        return source.getFilter() == null
                ? List.of()
                : source.getFilter().values().stream()
                        .filter(filter -> isFilter(filter, descriptors))
                        .map(DescribedType.class::cast)
                        .toList();
    }

    private static boolean isFilter(@Nullable Object filter, List<Object> descriptors) {
        return filter instanceof DescribedType described && descriptors.contains(described.getDescriptor());
    }
}
