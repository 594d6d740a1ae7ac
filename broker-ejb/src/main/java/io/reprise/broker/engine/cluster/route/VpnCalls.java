package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.CallerCodec;
import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.Reply;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;

/** Carries {@link VpnCall}s to the owner. */
record VpnCalls(ClusterEngine engine) implements LinkService {
    private static final ValueCodec<VpnCall> CALLS = ValueCodec.of(VpnCall.class);

    WireReader call(OwnerRoute route, Caller caller, VpnCall call) {
        return route.call(() -> new WireReader(call.run(engine, caller)), link -> send(link, caller, call));
    }

    static WireReader send(Link link, Caller caller, VpnCall call) {
        try {
            return link.call(ServiceId.VPN, encode(link, caller, call));
        } catch (BrokerException e) {
            // Only a deletion changes anything. The other calls can be repeated.
            boolean repeatable = e.code() == ErrorCode.OUTCOME_UNKNOWN && !(call instanceof VpnCall.Delete);
            throw repeatable ? new NotExecutedException(String.valueOf(e.getMessage())) : e;
        }
    }

    /** Makes a call whose result does not matter, and returns whether it has ended within the limit. A limit of zero omits it. */
    static boolean sendBriefly(Link link, Caller caller, VpnCall call, Duration limit) {
        return !limit.isZero()
                && Uninterruptibly.awaitDone(link.request(ServiceId.VPN, encode(link, caller, call)), limit.toNanos());
    }

    private static byte[] encode(Link link, Caller caller, VpnCall call) {
        return CALLS.at(link.formatLevel())
                .write(CallerCodec.write(new WireWriter(96), caller), call)
                .toByteArray();
    }

    @Override
    public ServiceId id() {
        return ServiceId.VPN;
    }

    @Override
    public LinkHandler atOwner(Link link, BrokerSpi local) {
        return new LinkHandler() {
            @Override
            public void requested(WireReader frame, Reply reply) {
                Caller caller = CallerCodec.read(frame, link);
                VpnCall call = CALLS.read(frame);
                if (call instanceof VpnCall.Delete
                        || call instanceof VpnCall.Recover
                        || call instanceof VpnCall.AwaitSends) {
                    reply.answerFromWorker(() -> call.run(engine, caller));
                } else {
                    reply.answer(call.run(engine, caller));
                }
            }
        };
    }
}
