package io.reprise.broker.engine.testing;

import io.reprise.broker.engine.deliver.remote.EngineConnection;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.SubscriptionLifecycle;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.SpecialProperties;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.BodyStoreSpi;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a VPN in test mode, which every protocol uses. It applies the requested faults. Senders keep real time,
 * so it also adds the clock's lead to their delivery times. Thread-safe.
 */
record ControlledVpn(VpnSpi vpn, CallScope scope, ControlledClock clock, Faults faults, Journal journal)
        implements VpnSpi {
    private static final CommitOutcome FAILURE =
            new CommitOutcome.Rejected(ErrorCode.NOT_STORED, "not stored: the test asked for this commit to fail");

    @Override
    public CommitOutcome commit(WorkUnit unit) {
        return submit(unit).await();
    }

    @Override
    public PendingOutcome submit(WorkUnit unit) {
        if (fails(unit)) {
            return PendingOutcome.of(FAILURE);
        }
        Delivery lost = faults.takeLostAcknowledgement(unit);
        WorkUnit rest = adjust(unit, lost);
        if (lost == null) {
            return vpn.submit(rest);
        }
        return new LostAcknowledgement(scope, lost).after(rest.isEmpty() ? PendingOutcome.done() : vpn.submit(rest));
    }

    /** Every unit takes the one path that applies the faults. */
    @Override
    public @Nullable PendingOutcome trySubmit(WorkUnit unit) {
        return null;
    }

    @Override
    public Runnable expect(WorkUnit unit) {
        return vpn.expect(unit);
    }

    @Override
    public CommitOutcome prepare(Xid xid, WorkUnit unit) {
        return submitPrepare(xid, unit).await();
    }

    @Override
    public PendingOutcome submitPrepare(Xid xid, WorkUnit unit) {
        if (fails(unit)) {
            return PendingOutcome.of(FAILURE);
        }
        Delivery lost = faults.takeLostAcknowledgement(unit);
        PendingOutcome outcome = vpn.submitPrepare(xid, adjust(unit, lost));
        if (lost != null && outcome.await() instanceof CommitOutcome.Stored) {
            faults.prepared(xid, lost);
        }
        return outcome;
    }

    @Override
    public CommitOutcome commitPrepared(Xid xid) {
        return submitCommitPrepared(xid).await();
    }

    @Override
    public PendingOutcome submitCommitPrepared(Xid xid) {
        PendingOutcome outcome = vpn.submitCommitPrepared(xid);
        faults.completed(xid).ifPresent(lost -> {
            outcome.await();
            new LostAcknowledgement(scope, lost).deliverAgain();
        });
        return outcome;
    }

    @Override
    public CommitOutcome rollbackPrepared(Xid xid) {
        CommitOutcome outcome = vpn.rollbackPrepared(xid);
        faults.completed(xid).ifPresent(vpn::fail);
        return outcome;
    }

    private boolean fails(WorkUnit unit) {
        boolean fails = faults.takeFailure(unit);
        if (fails) {
            unit.discardUploads();
        }
        return fails;
    }

    private WorkUnit adjust(WorkUnit unit, @Nullable Delivery lost) {
        WorkUnit copy =
                unit.withPublishes(unit.publishes().stream().map(this::shift).toList());
        copy.acknowledgements().removeIf(delivery -> delivery == lost);
        return copy;
    }

    private Message shift(Message message) {
        long dueMillis;
        try {
            dueMillis = SpecialProperties.apply(message).deliveryTimeMillis();
        } catch (BrokerException invalid) {
            return message; // The engine rejects it, and counts the rejection.
        }
        // The maximum keeps a time that would overflow.
        return dueMillis == 0
                ? message
                : message.withDeliveryTimeMillis(Math.max(dueMillis, dueMillis + clock.leadMillis()));
    }

    @Override
    public LiveSubjects live() {
        return new ObservedSubjects(vpn.live(), this::shift, journal);
    }

    @Override
    public VpnSpi named(String clientName) {
        return new ControlledVpn(vpn.named(clientName), scope, clock, faults, journal);
    }

    @Override
    public NetworkReceivers openRemoteConnection(Executor executor) {
        return new NetworkReceivers(this, new EngineConnection(), executor);
    }

    @Override
    public String name() {
        return vpn.name();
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
    public CommitOutcome forgetHeuristic(Xid xid) {
        return vpn.forgetHeuristic(xid);
    }

    @Override
    public List<Xid> preparedBranches() {
        return vpn.preparedBranches();
    }

    /** A requested loss of an acknowledgement does not apply, because it commits with the application's rows. */
    @Override
    public SlotLease leaseSlot(WorkUnit unit) {
        if (fails(unit)) {
            FAILURE.orThrow();
        }
        return vpn.leaseSlot(adjust(unit, null));
    }

    @Override
    public PendingOutcome completeSlot(SlotLease.Id lease, boolean awaited) {
        return vpn.completeSlot(lease, awaited);
    }

    @Override
    public void requireAvailable() {
        vpn.requireAvailable();
    }

    @Override
    public Message requirePublish(Message message) {
        return vpn.requirePublish(message);
    }

    @Override
    public Message requireSend(Message message, long replayedMsgId) {
        return vpn.requireSend(message, replayedMsgId);
    }

    @Override
    public void requirePermission(EndpointKind kind, String endpointName, Permission wanted) {
        vpn.requirePermission(kind, endpointName, wanted);
    }

    @Override
    public Predicate<ArrivedMessage> selector(String selector) {
        return vpn.selector(selector);
    }

    @Override
    public void awaitSends(
            @Nullable SubscriptionLifecycle subscription, TopicFilter topic, String selector, DueSends due) {
        vpn.awaitSends(subscription, topic, selector, due);
    }

    @Override
    public BodyStoreSpi bodies() {
        return vpn.bodies();
    }
}
