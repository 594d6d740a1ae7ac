package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.CallerCodec;
import io.reprise.broker.engine.cluster.Routes;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.vpn.Caller;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import org.jspecify.annotations.Nullable;

/** Opens flows, browsers and temporary endpoints on the node that owns the VPN. They end if that node is lost. Thread-safe. */
public record RoutedConsumers(Routes routes) {
    public ConsumerFlow bind(Caller caller, BindRequest request) {
        return routes.call(
                caller.vpnName(),
                () -> routes.local().redelivery().bindFlow(caller, request),
                link -> LinkedFlow.bind(LinkedOwner.of(link), caller, request));
    }

    public Browse browse(Caller caller, EndpointKind kind, String endpointName, String selector) {
        return routes.call(
                caller.vpnName(),
                () -> routes.local().redelivery().browse(caller, kind, endpointName, selector),
                link -> {
                    LinkedOwner owner = LinkedOwner.of(link);
                    long id = owner.nextId();
                    owner.open(Codecs.KIND
                            .write(CallerCodec.write(Command.OPEN_BROWSER.to(id), caller), kind)
                            .writeString(endpointName)
                            .writeString(selector));
                    Browse browser = new LinkedBrowser(owner, id);
                    // A browser has no close method, so the owner is told when it has been garbage-collected.
                    routes.local()
                            .shared(Cleaner.class, Cleaner::create)
                            .register(browser, () -> owner.send(Command.CLOSE_BROWSER.to(id)));
                    return browser;
                });
    }

    public TemporaryEndpoint createTemporary(Caller caller, TemporaryRequest request) {
        return routes.call(caller.vpnName(), () -> routes.local().routing().createTemporary(caller, request), link -> {
            LinkedOwner owner = LinkedOwner.of(link);
            long id = owner.nextId();
            WireReader answer = owner.open(
                    Codecs.TEMPORARY.write(CallerCodec.write(Command.CREATE_TEMPORARY.to(id), caller), request));
            return new LinkedTemporary(owner, id, request.kind(), answer.readString());
        });
    }

    private record LinkedBrowser(LinkedOwner owner, long id) implements Browse {
        @Override
        public @Nullable StoredMessage next() {
            try {
                WireReader answer = owner.open(Command.BROWSE.to(id));
                return answer.hasMore() ? new MessageCopy(answer, owner.link()) : null;
            } finally {
                Reference.reachabilityFence(this);
            }
        }
    }

    private record LinkedTemporary(LinkedOwner owner, long id, EndpointKind kind, String name)
            implements TemporaryEndpoint {
        @Override
        public void close() {
            var unused = owner.callIfOpen(Command.CLOSE_TEMPORARY.to(id));
        }
    }
}
