package io.reprise.broker.engine.cluster.body;

import io.reprise.broker.engine.cluster.CallerCodec;
import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.Reply;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.BodyStoreSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores and reads large bodies for other nodes. Each request carries at most one chunk and has a waiting thread at its
 * sender, which bounds the memory.
 */
public record BodyService(ClusterEngine engine) implements LinkService {
    /** The end of a link discards this many of its latest uploads. Earlier ones that are still open end when they are idle. */
    private static final int TRACKED_UPLOADS = 4_096;

    @Override
    public ServiceId id() {
        return ServiceId.BODY;
    }

    @Override
    public List<? extends Enum<?>> frameTypes(boolean fromOwner) {
        return List.of(BodyRequest.values());
    }

    @Override
    public LinkHandler atOwner(Link link, BrokerSpi local) {
        return new Handler(link);
    }

    private final class Handler implements LinkHandler {
        private final Link link;
        private final Map<LargeBody.Id, BodyStoreSpi> uploads = new LinkedHashMap<>();

        Handler(Link link) {
            this.link = link;
        }

        @Override
        public void requested(WireReader frame, Reply reply) {
            reply.answerFromWorker(() -> answer(BodyRequest.read(frame), frame).toByteArray());
        }

        private WireWriter answer(BodyRequest request, WireReader frame) {
            WireWriter out = new WireWriter(16);
            switch (request) {
                case BEGIN, BEGIN_DEAD_LETTER ->
                    BodyRequest.write(out, begin(request, CallerCodec.read(frame, link), frame.readString()));
                case APPEND -> bodies().append(BodyRequest.readId(frame), frame.readBytes());
                case READ -> out.writeBytes(bodies().read(BodyRequest.readId(frame), frame.readVarInt()));
                case DISCARD -> throw new MalformedWireException("unexpected request");
            }
            return out;
        }

        private BodyStoreSpi bodies() {
            return engine.connection(Caller.management(link.vpnName())).bodies();
        }

        private LargeBody.Id begin(BodyRequest request, Caller caller, String queue) {
            BodyStoreSpi store = engine.connection(caller).bodies();
            LargeBody.Id id = request == BodyRequest.BEGIN
                    ? store.begin(TopicName.of(queue))
                    : store.beginDeadLetter(TopicName.of(queue));
            synchronized (this) {
                uploads.put(id, store);
                if (uploads.size() > TRACKED_UPLOADS) {
                    uploads.remove(uploads.keySet().iterator().next());
                }
            }
            return id;
        }

        @Override
        public synchronized void received(WireReader frame) {
            if (BodyRequest.read(frame) != BodyRequest.DISCARD) {
                throw new MalformedWireException("unexpected one-way frame");
            }
            LargeBody.Id id = BodyRequest.readId(frame);
            BodyStoreSpi store = uploads.remove(id);
            if (store != null) {
                store.discard(id);
            }
        }

        @Override
        public synchronized void settled() {
            uploads.forEach((id, store) -> store.discard(id));
            uploads.clear();
        }
    }
}
