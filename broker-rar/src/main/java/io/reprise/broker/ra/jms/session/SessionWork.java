package io.reprise.broker.ra.jms.session;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.ra.jms.session.ClientDelivery.State;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * What one session of a client has done and not finished: what it was presented, and its transaction. Each thing done goes where it
 * belongs: into the branch that the connection is joined to, else into the session's own transaction, else it is committed at once.
 * Used by one thread at a time, save {@link #close}; no lock is held while the engine commits.
 */
public final class SessionWork {
    private static final System.Logger LOG = SafeLogger.of(SessionWork.class);

    private final VpnSpi vpn;
    private final BranchSeat branch;
    private final AcknowledgeMode mode;
    private final Executor executor;
    private final Set<ClientDelivery> presented = new LinkedHashSet<>();
    private WorkUnit transaction = new WorkUnit();
    private List<ClientDelivery> inTransaction = new ArrayList<>();
    private final Set<ConsumerLink> liveInTransaction = new LinkedHashSet<>();
    private final Map<PendingOutcome, ClientDelivery> acknowledging = new LinkedHashMap<>();

    public SessionWork(VpnSpi vpn, BranchSeat branch, AcknowledgeMode mode, Executor executor) {
        this.vpn = vpn;
        this.branch = branch;
        this.mode = mode;
        this.executor = executor;
    }

    VpnSpi vpn() {
        return vpn;
    }

    /** Whether a send now would be committed by itself, not with other work. */
    public boolean sendsAlone() {
        return !branch.isJoined() && mode != AcknowledgeMode.TRANSACTED;
    }

    /**
     * Sends: returns when it is stored, or is in the transaction; a non-persistent one when it is admitted, a direct one when it is on
     * its way [spec 1.5].
     */
    public void send(Message message) {
        if (message.deliveryMode() == DeliveryMode.DIRECT) {
            sendDirect(message);
        } else if (sendsAlone()) {
            sendAlone(message);
        } else {
            sendInTransaction(vpn.requirePublish(message)); // whoever commits it does not know for whom
        }
    }

    private void sendInTransaction(Message message) {
        if (branch.publish(message)) {
            return;
        }
        if (mode == AcknowledgeMode.TRANSACTED) {
            requireNotRolledBack(null);
            synchronized (this) {
                transaction.publish(message);
            }
            return;
        }
        sendAlone(message); // its branch ended meanwhile
    }

    private void sendAlone(Message message) {
        requireNotRolledBack(null);
        vpn.commit(WorkUnit.sending(message)).orThrow();
    }

    private void sendDirect(Message message) {
        if (!sendsAlone()) {
            throw BrokerException.refused(
                    ErrorCode.DIRECT_IN_TRANSACTION,
                    "message to " + message.topic(),
                    "direct, in a transaction",
                    "PERSISTENT or NON_PERSISTENT, or no transaction");
        }
        requireNotRolledBack(null);
        vpn.live().publish(message);
    }

    /**
     * Throws if the caller's JTA transaction has been rolled back.
     *
     * @param unseen a delivery on its way to the application, which is then returned to its endpoint
     */
    public void requireNotRolledBack(@Nullable ClientDelivery unseen) {
        if (!branch.refusesWork()) {
            return;
        }
        if (unseen != null) {
            fail(unseen);
        }
        throw new BrokerException(
                ErrorCode.NOT_ALLOWED,
                "Cannot send or receive: the JTA transaction has been rolled back, possibly after a time-out");
    }

    /** Sends a message by itself without waiting. */
    public PendingOutcome submit(Message message) {
        return vpn.submit(WorkUnit.publishing(message));
    }

    /** The application gets it. In a branch that is its acknowledgement, whatever the mode. */
    public void present(ClientDelivery delivery) {
        if (delivery.isLive()) {
            delivery.present();
            delivery.settle();
            return;
        }
        if (delivery.present() && !branch.acknowledge(delivery)) {
            requireNotRolledBack(delivery);
            synchronized (this) {
                presented.add(delivery);
            }
        }
    }

    /** Acknowledges one delivery. */
    public void acknowledge(ClientDelivery delivery) {
        if (delivery.isLive()) {
            acknowledgeLive(delivery);
        } else if (delivery.is(State.IN_UNIT) || branch.acknowledge(delivery)) {
            forget(delivery);
        } else {
            requireNotRolledBack(delivery);
            acknowledgeOutsideBranch(delivery);
        }
    }

    private void acknowledgeOutsideBranch(ClientDelivery delivery) {
        if (mode == AcknowledgeMode.TRANSACTED) {
            acknowledgeInTransaction(delivery);
        } else if (mode == AcknowledgeMode.DUPS_OK) {
            acknowledgeLazily(delivery);
        } else {
            acknowledgeNow(delivery);
        }
    }

    /** There is nothing to acknowledge; but the client counts its consumer among those of its transaction. */
    private void acknowledgeLive(ClientDelivery delivery) {
        delivery.settle();
        if (mode == AcknowledgeMode.TRANSACTED) {
            synchronized (this) {
                liveInTransaction.add(delivery.link());
            }
        }
    }

    private synchronized void acknowledgeInTransaction(ClientDelivery delivery) {
        presented.remove(delivery);
        if (delivery.putInUnit()) {
            transaction.acknowledge(delivery.delivery());
            inTransaction.add(delivery);
        }
    }

    private void acknowledgeLazily(ClientDelivery delivery) {
        delivery.putInUnit(); // otherwise closing the consumer would give it back as unseen
        PendingOutcome pending = vpn.submit(WorkUnit.acknowledging(delivery.delivery()));
        synchronized (this) {
            presented.remove(delivery);
            acknowledging.put(pending, delivery);
        }
        pending.whenSettled(executor, outcome -> {
            synchronized (this) {
                acknowledging.remove(pending);
            }
            if (outcome instanceof CommitOutcome.Stored) {
                delivery.settle();
            } else {
                delivery.fail();
            }
        });
    }

    private void acknowledgeNow(ClientDelivery delivery) {
        CommitOutcome outcome = vpn.commit(WorkUnit.acknowledging(delivery.delivery()));
        if (outcome instanceof CommitOutcome.Stored) {
            forget(delivery);
            delivery.settle();
            return;
        }
        if (cannotBeRetried(outcome)) {
            failAll(List.of(delivery));
        } else if (mode == AcknowledgeMode.AUTO) {
            fail(delivery);
        }
        outcome.orThrow();
    }

    /** After such an outcome the messages are redelivered, unless they were acknowledged after all. */
    private static boolean cannotBeRetried(CommitOutcome outcome) {
        return outcome instanceof CommitOutcome.Unknown
                || (outcome instanceof CommitOutcome.Rejected rejected && rejected.code() == ErrorCode.DELIVERY_LOST);
    }

    private void failAll(List<ClientDelivery> deliveries) {
        deliveries.forEach(delivery -> {
            forget(delivery);
            delivery.fail();
        });
    }

    /** Acknowledges all that was presented and isn't yet. If that is refused it can be tried again. */
    public void acknowledgeAll() {
        List<ClientDelivery> all = allPresented();
        if (all.isEmpty()) {
            return;
        }
        WorkUnit unit = new WorkUnit();
        all.forEach(delivery -> unit.acknowledge(delivery.delivery()));
        CommitOutcome outcome = vpn.commit(unit);
        if (cannotBeRetried(outcome)) {
            failAll(all);
        }
        outcome.orThrow();
        all.forEach(delivery -> {
            forget(delivery);
            delivery.settle();
        });
    }

    /** The attempt at one delivery failed. */
    public void fail(ClientDelivery delivery) {
        forget(delivery);
        delivery.takeBack();
    }

    /** All attempts not acknowledged failed [JMS 3.1 §6.2.11]. */
    public void recover() {
        allPresented().forEach(this::fail);
    }

    /** Commits the session's transaction. What is not stored is rolled back: its messages are nowhere, its deliveries return counted. */
    public CommitOutcome commit() throws JMSException {
        if (branch.isJoined()) {
            throw new jakarta.jms.IllegalStateException(
                    "cannot commit or roll back a session enlisted in an XA transaction");
        }
        WorkUnit unit;
        List<ClientDelivery> deliveries;
        synchronized (this) {
            unit = transaction;
            deliveries = endTransaction();
        }
        CommitOutcome outcome = unit.isEmpty() ? new CommitOutcome.Stored(0, 0) : vpn.commit(unit);
        deliveries.forEach(outcome instanceof CommitOutcome.Stored ? ClientDelivery::settle : ClientDelivery::fail);
        return outcome;
    }

    /** Rolls back because the session is closing. Discarded sends usually mean a forgotten commit, so they are logged. */
    public void rollbackAtClose() {
        List<Message> discarded;
        synchronized (this) {
            discarded = List.copyOf(transaction.publishes());
        }
        if (!discarded.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A transacted session was closed without commit() or rollback(). Discarded " + discarded.size()
                            + " sent message(s), the first to "
                            + discarded.get(0).topic());
        }
        rollback();
    }

    /** Drops the session's transaction; the client drops what it had buffered for those who took part. */
    public void rollback() {
        List<ClientDelivery> deliveries;
        List<ConsumerLink> live;
        synchronized (this) {
            live = List.copyOf(liveInTransaction);
            deliveries = endTransaction();
        }
        live.forEach(ConsumerLink::releaseBuffered);
        deliveries.stream().map(ClientDelivery::link).distinct().forEach(ConsumerLink::releaseBuffered);
        deliveries.forEach(ClientDelivery::fail);
    }

    /**
     * The session ends: what isn't done comes to nothing; what a branch holds is the branch's. Returns when the acknowledgements under
     * way are on disk; past the first that isn't stored none is waited for: what kept it keeps the others.
     */
    public void close() {
        rollbackAtClose();
        recover();
        for (Map.Entry<PendingOutcome, ClientDelivery> pending :
                allAcknowledging().entrySet()) {
            if (!(pending.getKey().await() instanceof CommitOutcome.Stored)) {
                return;
            }
            pending.getValue().settle();
        }
    }

    private List<ClientDelivery> endTransaction() {
        List<ClientDelivery> deliveries = inTransaction;
        transaction = new WorkUnit();
        inTransaction = new ArrayList<>();
        liveInTransaction.clear();
        return deliveries;
    }

    private synchronized List<ClientDelivery> allPresented() {
        return List.copyOf(presented);
    }

    private synchronized Map<PendingOutcome, ClientDelivery> allAcknowledging() {
        return new LinkedHashMap<>(acknowledging);
    }

    private synchronized void forget(ClientDelivery delivery) {
        presented.remove(delivery);
    }
}
