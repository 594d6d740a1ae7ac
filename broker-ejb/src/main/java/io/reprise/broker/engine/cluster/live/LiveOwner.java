package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.Reply;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Caller;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The VPN owner's end of a link: runs another node's {@link LiveCall}s on workers, and holds that node's subscriptions. */
final class LiveOwner implements LinkHandler {
    private static final byte[] DONE = new byte[0];

    private final Link link;
    private final BrokerSpi local;
    private final Map<Long, ServedStream> streams = new ConcurrentHashMap<>();
    private volatile boolean ended;

    LiveOwner(Link link, BrokerSpi local) {
        this.link = link;
        this.local = local;
    }

    @Override
    public void requested(WireReader frame, Reply reply) {
        reply.answerFromWorker(() -> answer(LiveCall.CODEC.read(frame)));
    }

    @Override
    public void received(WireReader frame) {
        close(LiveCall.STREAM_ID.read(frame));
    }

    @Override
    public void ended(String reason) {
        ended = true;
        streams.keySet().forEach(this::close);
    }

    private byte[] answer(LiveCall call) {
        if (call instanceof LiveCall.Publish publish) {
            RoutedLive.local(local, publish.caller(), publish.clientName()).publish(publish.message());
            return DONE;
        }
        if (call instanceof LiveCall.ReadSnapshot read) {
            return live(read.caller())
                    .snapshot(read.subject())
                    .map(LiveOwner::encode)
                    .orElse(DONE);
        }
        if (call instanceof LiveCall.DeleteSnapshot delete) {
            return encode(live(delete.caller()).deleteSnapshot(delete.subject()));
        }
        if (call instanceof LiveCall.Statistics) {
            return encode(live(Caller.management(link.vpnName())).statistics());
        }
        return answerForStream(call);
    }

    private byte[] answerForStream(LiveCall call) {
        if (call instanceof LiveCall.Fetch fetch) {
            LiveCall.Fetched<?, ?> batch =
                    stream(fetch.stream(), ServedStream.class).fetch();
            return ValueCodec.ofType(batch.getClass())
                    .at(link.negotiatedLevel())
                    .encode(batch);
        }
        if (call instanceof LiveCall.OpenMirror open) {
            return add(
                    open.stream(),
                    ready -> new ServedStream.OfMirror(live(open.caller()).mirror(open.request(), ready)));
        }
        if (call instanceof LiveCall.Subscribe open) {
            return add(
                    open.stream(),
                    ready -> new ServedStream.OfSubscription(live(open.caller()).subscribe(open.request(), ready)));
        }
        if (call instanceof LiveCall.OpenTap open) {
            return add(
                    open.stream(),
                    ready -> new ServedStream.OfTap(live(open.caller()).openTap(open.clientName(), ready)));
        }
        if (call instanceof LiveCall.ChangeTap change) {
            return encode(stream(change.stream(), ServedStream.OfTap.class).change(change));
        }
        LiveCall.AdvanceCursor advance = (LiveCall.AdvanceCursor) call;
        return encode(stream(advance.stream(), ServedStream.OfTap.class).advance(advance));
    }

    private LiveSubjects live(Caller caller) {
        return RoutedLive.local(local, caller, null);
    }

    private byte[] add(long id, Function<Runnable, ServedStream> open) {
        streams.put(id, open.apply(() -> link.send(ServiceId.LIVE, LiveCall.STREAM_ID.encode(id))));
        if (ended) {
            close(id);
        }
        return DONE;
    }

    private <T extends ServedStream> T stream(long id, Class<T> type) {
        ServedStream stream = streams.get(id);
        if (stream == null) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "The live stream is closed");
        }
        return type.cast(stream);
    }

    private void close(long id) {
        Optional.ofNullable(streams.remove(id)).ifPresent(ServedStream::close);
    }

    private static byte[] encode(Object answer) {
        return ValueCodec.ofType(answer.getClass()).encode(answer);
    }
}
