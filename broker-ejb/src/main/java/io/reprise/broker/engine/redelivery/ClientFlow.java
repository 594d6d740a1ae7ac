package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.access.ClientAccess;
import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.deliver.DeliveryPolicy;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.EngineFlow;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.feature.AccessRevoker;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.FilterSet;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Replay;
import java.util.Optional;

/** A client's flow. Its requests are rejected as soon as the client loses permission to consume. Thread-safe. */
final class ClientFlow extends EngineFlow {
    private final CallScope scope;
    private final BindRequest request;
    private final CommitListener listener;
    private final EndpointDispatch dispatch;
    private final EndpointDirectory directory;

    ClientFlow(CallScope scope, EndpointDispatch dispatch, BindRequest request) {
        super(dispatch, request, scope.statistics(request.clientName()));
        this.scope = scope;
        this.request = request;
        this.listener = scope.core().listener();
        this.dispatch = dispatch;
        this.directory = scope.directory();
    }

    /** Returns the endpoint if the caller may consume from it. */
    static EndpointConfig authorize(CallScope scope, BindRequest request) {
        EndpointConfig endpoint = scope.require(request.kind(), request.endpointName(), Permission.CONSUME);
        scope.requireSubscribe(request.topics());
        return endpoint;
    }

    @Override
    protected boolean mayRead(String topic) {
        return scope.access().mayRead(directory, dispatch.config(), topic);
    }

    @Override
    protected void recheckAccess() {
        AccessRevoker.isRevoked(this, () -> authorize(scope, request));
    }

    /** An endpoint without an owner is an administrator's. The subscribed topics wait until a lost right is granted again. */
    @Override
    protected boolean isKeptForOwner(String topic) {
        EndpointConfig endpoint = dispatch.config();
        String owner = endpoint.settings().owner();
        return owner.isEmpty()
                || new FilterSet(endpoint.subscriptions()).matches(TopicName.of(topic))
                || new ClientAccess(scope.caller().vpnName(), ClientIdentity.inServer(owner))
                        .mayRead(directory, endpoint, topic);
    }

    @Override
    protected DeliveryPolicy createPolicy(EndpointConfig config) {
        return new ConsumerPolicy(config, request.redelivery(), listener);
    }

    @Override
    public ConsumerSession openSession() {
        if (end().isEmpty()) {
            authorize(scope, request);
            if (request.overHttp()) {
                admitRemoteSession();
            }
        }
        return super.openSession();
    }

    @Override
    public void admitRemoteSession() {
        scope.epoch().state(RemoteConsumers.class).admit(this, request.clientName(), dispatch.config());
    }

    @Override
    public Optional<ReplayRange> startReplay(String replayId, ReplayRequest replayRequest) {
        EndpointConfig endpoint = authorize(scope, request);
        Replay replay = scope.host().reference(Replay.class);
        if (endpoint.settings().accessType() != AccessType.EXCLUSIVE) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_NOT_EXCLUSIVE,
                    "replay of " + endpoint.label() + " requested by '" + request.clientName() + "'",
                    "accessType=" + endpoint.settings().accessType().sempName(),
                    "accessType=exclusive");
        }
        if (isActive()) {
            return replay.startOnce(scope.caller(), endpoint.kind(), endpoint.name(), replayId, replayRequest);
        }
        if (replay.wasStarted(scope.caller(), endpoint.kind(), endpoint.name(), replayId)) {
            return Optional.empty();
        }
        throw new BrokerException(
                ErrorCode.REPLAY_NOT_ACTIVE_FLOW,
                "replay of " + endpoint.label() + " requested by '" + request.clientName()
                        + "', which stands by while another consumer is active");
    }
}
