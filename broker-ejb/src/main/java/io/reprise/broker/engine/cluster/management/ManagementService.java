package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.Reply;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ReadStart;
import org.jspecify.annotations.Nullable;

/** Runs the management calls of other nodes. Each request has a waiting thread at its sender, which bounds their number. */
public final class ManagementService implements LinkService {
    @Override
    public ServiceId id() {
        return ServiceId.MANAGEMENT;
    }

    @Override
    public LinkHandler atOwner(Link link, BrokerSpi local) {
        VpnManagement management = new LocalManagement(local, link.vpnName());
        return new LinkHandler() {
            @Override
            public void requested(WireReader frame, Reply reply) {
                reply.answerFromWorker(() -> {
                    CallChain chain = CallChain.read(frame);
                    Object result = chain.readsEndpointStatistics()
                            ? ReadStart.<@Nullable Object>withoutWaiting(() -> chain.run(management))
                            : chain.run(management);
                    return chain.encodeResult(result, link.formatLevel());
                });
            }
        };
    }
}
