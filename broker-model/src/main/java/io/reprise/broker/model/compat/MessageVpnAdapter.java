package io.reprise.broker.model.compat;

import io.reprise.broker.model.consumer.RemoteConnection;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.Publisher;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.QueuedPublisher;
import io.reprise.broker.model.spi.Singletons;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.MessageVpn;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javax.transaction.xa.Xid;

/** Implements the public {@link MessageVpn} API. Its deprecated methods call the Routing and Redelivery singletons. */
public record MessageVpnAdapter(Singletons singletons, Caller caller, VpnSpi vpn) implements MessageVpn {
    /** Implements the default of {@link MessageVpn#openPublisher} for an application's own implementation. */
    public static Publisher publisherOver(MessageVpn vpn, Executor executor) {
        return new QueuedPublisher(vpn::submit, message -> vpn.live().publish(message), executor);
    }

    @Override
    public String name() {
        return vpn.name();
    }

    @Override
    public MessageVpn named(String clientName) {
        return new MessageVpnAdapter(singletons, caller, vpn.named(clientName));
    }

    @Override
    public CommitOutcome commit(WorkUnit unit) {
        return vpn.commit(unit);
    }

    @Override
    public PendingOutcome submit(WorkUnit unit) {
        return vpn.submit(unit);
    }

    @Override
    public Publisher openPublisher(Executor executor) {
        return new QueuedPublisher(vpn, executor);
    }

    @Override
    public PendingOutcome fail(Delivery delivery) {
        return vpn.fail(delivery);
    }

    @Override
    public PendingOutcome reject(Delivery delivery) {
        return vpn.reject(delivery);
    }

    @Override
    public CommitOutcome prepare(Xid xid, WorkUnit unit) {
        return vpn.prepare(xid, unit);
    }

    @Override
    public CommitOutcome commitPrepared(Xid xid) {
        return vpn.commitPrepared(xid);
    }

    @Override
    public CommitOutcome rollbackPrepared(Xid xid) {
        return vpn.rollbackPrepared(xid);
    }

    @Override
    public CommitOutcome forgetHeuristic(Xid xid) {
        return vpn.forgetHeuristic(xid);
    }

    @Override
    public List<Xid> preparedBranches() {
        return vpn.preparedBranches();
    }

    @Deprecated
    @Override
    public Flow bind(BindRequest request) {
        return new RedeliveryAdapter(singletons).bind(caller, request);
    }

    @Override
    public RemoteConnection openRemoteConnection(Executor executor) {
        return new RemoteConnectionAdapter(vpn.openRemoteConnection(executor));
    }

    @Deprecated
    @Override
    public TemporaryEndpoint createTemporary(TemporaryRequest request) {
        return singletons.routing().createTemporary(caller, request);
    }

    @Deprecated
    @Override
    public Browse browse(EndpointKind kind, String endpointName, String selector) {
        return singletons.redelivery().browse(caller, kind, endpointName, selector);
    }

    @Override
    public Message requirePublish(Message message) {
        return vpn.requirePublish(message);
    }

    @Override
    public void requirePermission(EndpointKind kind, String endpointName, Permission wanted) {
        vpn.requirePermission(kind, endpointName, wanted);
    }

    @Override
    public Predicate<Message> selector(String selector) {
        return vpn.selector(selector);
    }

    @Deprecated
    @Override
    public EndpointAdministration endpoints() {
        return singletons.routing().endpoints(caller);
    }

    @Override
    public LiveSubjects live() {
        return vpn.live();
    }
}
