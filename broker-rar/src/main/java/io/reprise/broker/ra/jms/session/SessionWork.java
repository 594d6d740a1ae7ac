package io.reprise.broker.ra.jms.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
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
 * The unfinished work of one client session: its unacknowledged deliveries and its local transaction. A send or
 * acknowledgement goes into the XA branch if the connection is enlisted, otherwise into the local transaction if there
 * is one, and is otherwise committed immediately. Used by one thread at a time, except for {@link #close}. No lock is
 * held while the engine commits.
 */
public final class SessionWork {
    private static final System.Logger LOG = SafeLogger.of(SessionWork.class);

    private final VpnSpi vpn;
    private final XaEnlistment enlistment;
    private final AcknowledgeMode mode;
    private final Executor executor;
    private final Set<ClientDelivery> presented = new LinkedHashSet<>();
    private WorkUnit transaction = new WorkUnit();
    private List<ClientDelivery> transactedDeliveries = new ArrayList<>();
    private final Set<ConsumerLink> transactedLiveConsumers = new LinkedHashSet<>();
    private final Map<PendingOutcome, ClientDelivery> pendingAcknowledgements = new LinkedHashMap<>();

    public SessionWork(VpnSpi vpn, XaEnlistment enlistment, AcknowledgeMode mode, Executor executor) {
        this.vpn = vpn;
        this.enlistment = enlistment;
        this.mode = mode;
        this.executor = executor;
    }

    VpnSpi vpn() {
        return vpn;
    }

    /** Returns whether a send would be committed on its own, outside any transaction. */
    public boolean isAutoCommit() {
        return !enlistment.isJoined() && mode != AcknowledgeMode.TRANSACTED;
    }

    /**
     * Sends a message. Returns once the message is stored or added to the transaction. For a non-persistent message it
     * returns once the broker has admitted it, and for a direct message once it is handed over for delivery.
     */
    public void send(Message message) {
        try {
            route(message);
        } catch (RuntimeException e) {
            message.discardUpload();
            throw e;
        }
    }

    private void route(Message message) {
        if (message.deliveryMode() == DeliveryMode.DIRECT) {
            sendDirect(message);
        } else if (isAutoCommit()) {
            sendAndCommit(message);
        } else {
            // Checked now: the committing code does not know the sender, and the sender cannot catch its failure.
            sendInTransaction(vpn.requireSend(message, replayedMsgId()));
        }
    }

    private long replayedMsgId() {
        WorkUnit joined = enlistment.joinedUnit();
        synchronized (joined == null ? this : joined) {
            List<Delivery> consumed = (joined == null ? transaction : joined).acknowledgements();
            Delivery latest = consumed.isEmpty() ? null : consumed.get(consumed.size() - 1);
            return latest == null || latest.replay() == 0 ? 0 : latest.msgId();
        }
    }

    private void sendInTransaction(Message message) {
        if (enlistment.publish(message)) {
            return;
        }
        if (mode == AcknowledgeMode.TRANSACTED) {
            requireNotRolledBack(null);
            synchronized (this) {
                transaction.transacted().publish(message);
            }
            return;
        }
        sendAndCommit(message); // The branch ended concurrently.
    }

    private void sendAndCommit(Message message) {
        requireNotRolledBack(null);
        vpn.commit(WorkUnit.sending(message)).orThrow();
    }

    private void sendDirect(Message message) {
        if (!isAutoCommit()) {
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
     * Throws if the caller's JTA transaction has been rolled back. In that case the delivery that was about to reach
     * the application is returned to its endpoint.
     */
    public void requireNotRolledBack(@Nullable ClientDelivery pendingDelivery) {
        if (!enlistment.refusesWork()) {
            return;
        }
        if (pendingDelivery != null) {
            fail(pendingDelivery);
        }
        throw new BrokerException(
                ErrorCode.NOT_ALLOWED,
                "Cannot send or receive: the JTA transaction has been rolled back, possibly after a time-out");
    }

    /** Sends a message outside any transaction, without waiting for the outcome. */
    public PendingOutcome submit(Message message) {
        return vpn.submit(WorkUnit.publishing(message));
    }

    /** Records that the application receives the delivery. In an XA branch this always acknowledges it too. */
    public void present(ClientDelivery delivery) {
        if (delivery.isLive()) {
            delivery.present();
            delivery.settle();
            return;
        }
        if (delivery.present() && !enlistment.acknowledge(delivery)) {
            requireNotRolledBack(delivery);
            synchronized (this) {
                presented.add(delivery);
            }
        }
    }

    public void acknowledge(ClientDelivery delivery) {
        if (delivery.isLive()) {
            acknowledgeLive(delivery);
        } else if (delivery.is(State.IN_UNIT) || enlistment.acknowledge(delivery)) {
            removePresented(delivery);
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

    /** A delivery without a queue needs no acknowledgement, but Qpid JMS still treats its consumer as part of the transaction. */
    private void acknowledgeLive(ClientDelivery delivery) {
        delivery.settle();
        if (mode == AcknowledgeMode.TRANSACTED) {
            synchronized (this) {
                transactedLiveConsumers.add(delivery.link());
            }
        }
    }

    private synchronized void acknowledgeInTransaction(ClientDelivery delivery) {
        presented.remove(delivery);
        if (delivery.markInUnit()) {
            transaction.acknowledge(delivery.delivery());
            transactedDeliveries.add(delivery);
        }
    }

    private void acknowledgeLazily(ClientDelivery delivery) {
        delivery.markInUnit(); // Otherwise closing the consumer would return the message as undelivered.
        PendingOutcome pending = vpn.submit(WorkUnit.acknowledging(delivery.delivery()));
        synchronized (this) {
            presented.remove(delivery);
            pendingAcknowledgements.put(pending, delivery);
        }
        pending.whenSettled(executor, outcome -> {
            synchronized (this) {
                pendingAcknowledgements.remove(pending);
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
            removePresented(delivery);
            delivery.settle();
            return;
        }
        if (cannotBeRetried(outcome)) {
            failAll(List.of(delivery));
        } else if (mode == AcknowledgeMode.AUTO) {
            fail(delivery);
        }
        // An exception would keep from the application a message that may never be delivered again.
        if (mode != AcknowledgeMode.AUTO || !(outcome instanceof CommitOutcome.Unknown)) {
            outcome.orThrow();
        }
    }

    /**
     * Returns whether an acknowledgement with this outcome cannot be repeated. The messages are then redelivered,
     * unless the acknowledgement was in fact stored.
     */
    private static boolean cannotBeRetried(CommitOutcome outcome) {
        return outcome instanceof CommitOutcome.Unknown
                || (outcome instanceof CommitOutcome.Rejected rejected && rejected.code() == ErrorCode.DELIVERY_LOST);
    }

    private void failAll(List<ClientDelivery> deliveries) {
        deliveries.forEach(delivery -> {
            removePresented(delivery);
            delivery.fail();
        });
    }

    /** Acknowledges all that the application has received. If the broker rejects this, a retry usually works. */
    public void acknowledgeAll() {
        List<ClientDelivery> all = copyPresented();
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
            removePresented(delivery);
            delivery.settle();
        });
    }

    /** Returns one delivery to its endpoint. The attempt is counted if the application has seen the message. */
    public void fail(ClientDelivery delivery) {
        removePresented(delivery);
        delivery.returnToEndpoint();
    }

    /** Fails all unacknowledged deliveries, so that they are redelivered [JMS 3.1 §6.2.11]. */
    public void recover(DeliveryEnding ending) {
        for (ClientDelivery delivery : copyPresented()) {
            delivery.explain(ending);
            fail(delivery);
        }
    }

    /** Commits the local transaction. If it is not stored, its sends are discarded and its deliveries fail. */
    public CommitOutcome commit() throws JMSException {
        if (enlistment.isJoined()) {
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
        deliveries.forEach(outcome instanceof CommitOutcome.Stored ? ClientDelivery::settle : ClientDelivery::rollBack);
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

    /** Also returns the buffered messages of the consumers that took part, because the library discards them. */
    public void rollback() {
        List<ClientDelivery> deliveries;
        List<ConsumerLink> live;
        synchronized (this) {
            live = List.copyOf(transactedLiveConsumers);
            transaction.discardUploads();
            deliveries = endTransaction();
        }
        live.forEach(ConsumerLink::releaseBuffered);
        deliveries.stream().map(ClientDelivery::link).distinct().forEach(ConsumerLink::releaseBuffered);
        deliveries.forEach(ClientDelivery::rollBack);
    }

    /**
     * Rolls back the local transaction and returns the unacknowledged deliveries. Work in an XA branch is not affected.
     * Then waits for pending acknowledgements to be stored, but stops at the first failure, because the others would
     * fail for the same reason.
     */
    public void close() {
        rollbackAtClose();
        recover(DeliveryEnding.CLOSED);
        for (Map.Entry<PendingOutcome, ClientDelivery> pending :
                copyPendingAcknowledgements().entrySet()) {
            if (!(pending.getKey().await() instanceof CommitOutcome.Stored)) {
                return;
            }
            pending.getValue().settle();
        }
    }

    private List<ClientDelivery> endTransaction() {
        List<ClientDelivery> deliveries = transactedDeliveries;
        transaction = new WorkUnit();
        transactedDeliveries = new ArrayList<>();
        transactedLiveConsumers.clear();
        return deliveries;
    }

    private synchronized List<ClientDelivery> copyPresented() {
        return List.copyOf(presented);
    }

    private synchronized Map<PendingOutcome, ClientDelivery> copyPendingAcknowledgements() {
        return new LinkedHashMap<>(pendingAcknowledgements);
    }

    private synchronized void removePresented(ClientDelivery delivery) {
        presented.remove(delivery);
    }
}
