package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.LinkedDelivery;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.body.LinkedBodies;
import io.reprise.broker.engine.cluster.delivery.RoutedConnection;
import io.reprise.broker.engine.cluster.link.Target;
import io.reprise.broker.engine.cluster.live.RoutedLive;
import io.reprise.broker.engine.cluster.send.SendRequest;
import io.reprise.broker.engine.cluster.send.SlotExchange;
import io.reprise.broker.engine.cluster.send.Step;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.SubscriptionLifecycle;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.BodyStoreSpi;
import io.reprise.broker.model.spi.BodyUpload;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * A caller's connection to a VPN, which follows the VPN from owner to owner. Thread-safe.
 *
 * @param local the same connection to this node's engine
 */
record RoutedVpn(
        ClusterRoutes routes,
        ClusterVpn vpn,
        Caller caller,
        @Nullable String clientName,
        VpnSpi local) implements VpnSpi {
    @Override
    public String name() {
        return caller.vpnName();
    }

    @Override
    public VpnSpi named(String name) {
        return new RoutedVpn(routes, vpn, caller, name, local.named(name));
    }

    @Override
    public CommitOutcome commit(WorkUnit unit) {
        return submit(unit).await();
    }

    @Override
    public PendingOutcome submit(WorkUnit unit) {
        return withUploads(
                unit,
                whole -> vpn.sends().submit(new SendRequest(Step.COMMIT, caller, clientName, null, whole), local));
    }

    /** A send to another node goes at once if it can, so that its client's next poll follows it on the link. */
    @Override
    public @Nullable PendingOutcome trySubmit(WorkUnit unit) {
        boolean isPlain = !unit.publishes().isEmpty()
                && unit.acknowledgements().isEmpty()
                && unit.publishes().stream().allMatch(message -> message.largeBody() == null)
                && unit.publishes().stream().mapToLong(Message::bodyLength).sum() <= LargeBody.CHUNK_BYTES;
        return isPlain
                ? vpn.sends().trySubmit(new SendRequest(Step.COMMIT, caller, clientName, null, unit), local)
                : null;
    }

    @Override
    public Runnable expect(WorkUnit unit) {
        return vpn.route().target() instanceof Target.Remote owner
                ? SendBarrier.of(owner.link()).expect(unit.sender())
                : local.expect(unit);
    }

    /** Uploads large bodies first, so that a request carries only references to them. */
    private PendingOutcome withUploads(WorkUnit unit, Function<WorkUnit, PendingOutcome> send) {
        WorkUnit completed;
        try {
            completed = BodyUpload.complete(this, unit);
        } catch (BrokerException e) {
            unit.discardUploads();
            return PendingOutcome.refused(e);
        }
        PendingOutcome outcome = send.apply(completed);
        for (Message message : completed.publishes()) {
            LargeBody largeBody = message.largeBody();
            if (largeBody != null) {
                // This frees the body only if the unit was rejected before the owner's engine took it.
                outcome.whenSettled(Runnable::run, settled -> largeBody.discard());
            }
        }
        return outcome;
    }

    @Override
    public BodyStoreSpi bodies() {
        return vpn.route().call(local::bodies, link -> new LinkedBodies(link, caller));
    }

    @Override
    public PendingOutcome fail(Delivery delivery) {
        return delivery instanceof LinkedDelivery linked ? linked.fail() : local.fail(delivery);
    }

    @Override
    public PendingOutcome reject(Delivery delivery) {
        return delivery instanceof LinkedDelivery linked ? linked.reject() : local.reject(delivery);
    }

    @Override
    public CommitOutcome prepare(Xid xid, WorkUnit unit) {
        return submitPrepare(xid, unit).await();
    }

    @Override
    public PendingOutcome submitPrepare(Xid xid, WorkUnit unit) {
        return withUploads(unit, whole -> submitStep(Step.PREPARE, xid, whole));
    }

    @Override
    public CommitOutcome commitPrepared(Xid xid) {
        return submitCommitPrepared(xid).await();
    }

    @Override
    public PendingOutcome submitCommitPrepared(Xid xid) {
        return submitStep(Step.COMMIT_PREPARED, xid, new WorkUnit());
    }

    @Override
    public CommitOutcome rollbackPrepared(Xid xid) {
        return submitStep(Step.ROLLBACK_PREPARED, xid, new WorkUnit()).await();
    }

    @Override
    public CommitOutcome forgetHeuristic(Xid xid) {
        return submitStep(Step.FORGET, xid, new WorkUnit()).await();
    }

    @Override
    public SlotLease leaseSlot(WorkUnit unit) {
        SlotExchange slot = SlotExchange.leasing();
        withUploads(unit, whole -> send(Step.LEASE_SLOT, whole, slot)).await().orThrow();
        return Objects.requireNonNull(slot.granted());
    }

    @Override
    public PendingOutcome completeSlot(SlotLease.Id lease, boolean awaited) {
        return send(Step.COMPLETE_SLOT, new WorkUnit(), SlotExchange.completing(lease, awaited));
    }

    private PendingOutcome send(Step step, WorkUnit unit, SlotExchange slot) {
        return vpn.sends().submit(new SendRequest(step, caller, clientName, null, unit, slot), local);
    }

    private PendingOutcome submitStep(Step step, Xid xid, WorkUnit unit) {
        return vpn.branches().submit(new SendRequest(step, caller, clientName, BranchId.of(xid), unit), local);
    }

    @Override
    public void requireAvailable() {
        Target target = vpn.route().target();
        try {
            if (target instanceof Target.Remote owner) {
                VpnCalls.send(owner.link(), caller, new VpnCall.RequireAvailable());
            } else if (target != null) {
                local.requireAvailable();
            }
        } catch (NotExecutedException failover) {
            // The VPN is moving to another owner, which does not make it unavailable.
        }
        requireOwnerExpected();
    }

    private void requireOwnerExpected() {
        if (!vpn.route().expectsOwner() || (vpn.route().target() == null && isDatabaseDown())) {
            throw vpn.route().unavailable();
        }
    }

    private boolean isDatabaseDown() {
        return routes.local().health().stream().anyMatch(check -> check.name().equals("database") && !check.up());
    }

    /** Does not wait during an outage, because the transaction manager scans all its resources on one thread. */
    @Override
    public List<Xid> preparedBranches() {
        requireOwnerExpected();
        return VpnCall.Recover.BRANCHES.read(call(new VpnCall.Recover()));
    }

    @Override
    public Message requirePublish(Message message) {
        ClientIdentity client = caller.client();
        if (client == null) {
            return message;
        }
        return vpn.route().call(() -> local.requirePublish(message), link -> {
            VpnCalls.send(
                    link, caller, new VpnCall.RequirePublish(message.topic().text()));
            return message.of(client.username());
        });
    }

    @Override
    public Message requireSend(Message message, long replayedMsgId) {
        ClientIdentity client = caller.client();
        return vpn.route().call(() -> local.requireSend(message, replayedMsgId), link -> {
            String topic = message.topic().text();
            VpnCalls.send(link, caller, new VpnCall.RequireSend(topic, replayedMsgId));
            return client == null ? message : message.of(client.username());
        });
    }

    @Override
    public void requirePermission(EndpointKind kind, String endpointName, Permission wanted) {
        call(new VpnCall.RequirePermission(kind, endpointName, wanted));
    }

    WireReader call(VpnCall call) {
        return new VpnCalls(routes.engine()).call(vpn.route(), caller, call);
    }

    @Override
    public Predicate<ArrivedMessage> selector(String selector) {
        return local.selector(selector);
    }

    @Override
    public NetworkReceivers openRemoteConnection(Executor executor) {
        return new NetworkReceivers(this, new RoutedConnection(), executor);
    }

    @Override
    public void awaitSends(
            @Nullable SubscriptionLifecycle subscription, TopicFilter topic, String selector, DueSends due) {
        if (vpn.route().target() instanceof Target.Remote owner) {
            SendBarrier barrier = SendBarrier.of(owner.link());
            barrier.whenOnLink(due.sender()).join();
            VpnCall call = new VpnCall.AwaitSends(topic, selector, due.sender(), System.nanoTime() - due.firstNanos());
            if (VpnCalls.sendBriefly(owner.link(), caller, call, barrier.waitAtOwner())) {
                RoutedLive.expectEvents(subscription);
            }
        } else {
            local.awaitSends(subscription, topic, selector, due);
        }
    }

    @Override
    public LiveSubjects live() {
        return new RoutedLive(routes, caller, clientName, topic -> vpn.sends().outstanding(caller, topic));
    }
}
