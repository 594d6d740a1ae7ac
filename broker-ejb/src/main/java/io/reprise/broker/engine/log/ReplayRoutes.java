package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.List;

/**
 * What decides, beside its subscriptions, which logged messages an endpoint's replay selects. It is fixed at the start [LOG.md L23].
 *
 * @param selector the endpoint's message selector; empty for all
 * @param diverts those that can lead a message to the endpoint or away from it
 * @param addressSinceMillis the spooled time from which the queue's own address leads to it; 0 for all times
 */
public record ReplayRoutes(String selector, List<Route> diverts, long addressSinceMillis) {
    public ReplayRoutes(String selector, List<Route> diverts) {
        this(selector, diverts, 0);
    }

    /** Returns these routes without the messages that were sent to an earlier queue of the same name. */
    public ReplayRoutes toQueueCreatedAt(long millis) {
        return new ReplayRoutes(selector, diverts, millis);
    }

    /**
     * An enabled divert between two topics.
     *
     * @param selector empty for all messages
     * @param sinceMillis the spooled time from which it applies to messages; 0 for all
     */
    public record Route(String source, String target, String selector, boolean exclusive, long sinceMillis) {}

    /** Returns these routes with every divert applying to messages of any age. */
    public ReplayRoutes forAllAges() {
        return new ReplayRoutes(
                selector,
                diverts.stream()
                        .map(each -> new Route(each.source(), each.target(), each.selector(), each.exclusive(), 0))
                        .toList());
    }

    void writeTo(WireWriter out) {
        out.writeString(selector).writeVarInt(diverts.size());
        for (Route divert : diverts) {
            out.writeString(divert.source()).writeString(divert.target()).writeString(divert.selector());
            out.writeByte(divert.exclusive() ? 1 : 0).writeVarLong(divert.sinceMillis());
        }
        if (addressSinceMillis != 0) {
            out.writeVarLong(addressSinceMillis);
        }
    }

    static ReplayRoutes read(WireReader in, boolean hasDatedAddress) {
        return new ReplayRoutes(
                in.readString(),
                EntryCodec.readList(in, ReplayRoutes::readRoute),
                hasDatedAddress ? in.readVarLong() : 0);
    }

    private static Route readRoute(WireReader in) {
        return new Route(
                in.readString(), in.readString(), in.readString(), EntryCodec.readBoolean(in), in.readVarLong());
    }
}
