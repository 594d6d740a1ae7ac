package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.message.WireReader;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** The subscriber's end of a link between two nodes: passes the VPN owner's signals to this node's subscriptions. Thread-safe. */
final class LinkedStreams implements LinkHandler {
    private final Link link;
    private final InstantSource clock;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, LinkedStream<?, ?>> streams = new ConcurrentHashMap<>();

    LinkedStreams(Link link, InstantSource clock) {
        this.clock = clock;
        this.link = link;
    }

    <E, P> LinkedStream<E, P> open(
            Class<? extends LiveCall.Fetched<E, P>> batchType, Runnable ready, LongFunction<LiveCall> request) {
        long id = lastId.incrementAndGet();
        LinkedStream<E, P> stream = new LinkedStream<>(link, id, ready, () -> release(id), clock, batchType);
        // Registered first, because a signal can overtake the answer.
        streams.put(id, stream);
        try {
            request.apply(id).send(link);
            return stream;
        } catch (RuntimeException refused) {
            stream.close();
            throw refused;
        }
    }

    private void release(long id) {
        if (streams.remove(id) != null) {
            link.send(ServiceId.LIVE, LiveCall.STREAM_ID.encode(id));
        }
    }

    @Override
    public void received(WireReader frame) {
        Optional.ofNullable(streams.get(LiveCall.STREAM_ID.read(frame))).ifPresent(LinkedStream::signal);
    }

    /** Each stream learns of the end from its next fetch, after the events that it already has. */
    @Override
    public void ended(String reason) {
        streams.values().forEach(LinkedStream::signal);
    }
}
