package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.Feature;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;

/** The business methods and background work of {@link RedeliveryBean}, which also run without a container. */
public class RedeliveryService extends Feature<RedeliverySpi> implements RedeliverySpi {
    public RedeliveryService() {
        super(RedeliverySpi.class);
    }

    @Override
    protected List<Runnable> startWork(VpnEpoch epoch) {
        VpnCore core = epoch.core();
        OverflowEvictor evictor = new OverflowEvictor(
                core, epoch.background(), "overflow of VPN '" + core.store().vpn() + "'");
        core.dispatch().onOverflow(evictor::wake);
        ExpirySweeper sweeper = new ExpirySweeper(core, core.clock());
        core.dispatch().onChange(sweeper::changed);
        return List.of(
                epoch.schedule("held dead messages", () -> releaseHeld(core)),
                epoch.schedule("sources of dead letters", new DeadLetterCensus(core)),
                epoch.schedule("expiry", sweeper),
                epoch.schedule("age limits of queues", new AgeSweeper(core)),
                epoch.schedule("overflow", evictor),
                epoch.schedule("indexes of dead letters", epoch.state(DeadLetterIndexes.class)::dropIdle),
                epoch.schedule("moves back", () -> {
                    epoch.state(RemoteConsumers.class).forgetEnded();
                    epoch.state(ExportedMessages.class).cancelIfEnabled();
                }),
                epoch.schedule("delayed messages", core.dispatch()::offerDue),
                epoch.schedule("probes", core.dispatch()::offerProbes),
                epoch.schedule("delivery tokens", core.dispatch().tokens()::forgetUnreachable),
                () -> core.dispatch().onOverflow(endpointId -> {}),
                () -> core.dispatch().onChange(endpointId -> {}));
    }

    /** Further slices run between commits. On this thread, they could keep the commit thread from the endpoint's monitor. */
    private static void releaseHeld(VpnCore core) {
        boolean hasMore = core.dispatch().releaseHeld();
        while (hasMore) {
            hasMore = core.callOnCommitter(state -> core.dispatch().releaseHeld());
        }
    }

    @Override
    public ConsumerFlow bindFlow(Caller caller, BindRequest request) {
        CallScope scope = host().scope(caller);
        EndpointDispatch dispatch = scope.core().dispatchOf(ClientFlow.authorize(scope, request));
        SessionBacklog.requireReadable(scope, dispatch.config(), request.clientName());
        ClientFlow flow = new ClientFlow(scope, dispatch, request);
        dispatch.bind(flow);
        scope.watch(flow, () -> ClientFlow.authorize(scope, request));
        return flow;
    }

    @Override
    public Browse browse(Caller caller, EndpointKind kind, String endpointName, String selector) {
        CallScope scope = host().scope(caller);
        EndpointConfig endpoint = scope.require(kind, endpointName, Permission.READ_ONLY);
        SessionBacklog.requireReadable(scope, endpoint, "");
        Selector wanted = selector.isBlank() ? null : Selector.compile(selector);
        Browse browse = new EngineBrowse(
                scope.core(), scope.epoch().originBits(), endpoint.id(), wanted, scope.readableTopics(endpoint));
        return () -> {
            if (scope.directory().byName(kind, endpointName) == null) {
                return null;
            }
            scope.require(kind, endpointName, Permission.READ_ONLY);
            return browse.next();
        };
    }

    @Override
    public EndpointMessages messages(Caller caller, EndpointKind kind, String endpointName) {
        return new EngineMessages(host().scope(caller), kind, endpointName);
    }
}
