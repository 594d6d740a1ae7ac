package io.reprise.broker.model.spi;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.live.SubscriptionLifecycle;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.MessageVpn;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Adds settlement, XA and the protocols' checks to a caller's connection to a VPN. Thread-safe. Each VPN is a separate XA resource
 * manager, so a branch belongs to one VPN [LOG.md L26].
 */
public interface VpnSpi extends MessageVpn, DeliverySettler {

    @Override
    VpnSpi named(String clientName);

    /** Like {@link #submit}, but never blocks. Returns null, without any effect, if submitting the unit could block. */
    @Nullable
    PendingOutcome trySubmit(WorkUnit unit);

    /**
     * Lets readers wait for a remote client's non-persistent send that is still to be submitted, because the client does not wait for the answer
     * [LOG.md L5]. Call it in the order of the client's requests. Does not block, and has no effect on any other unit.
     *
     * @return to be run once the unit has been submitted or dropped
     */
    Runnable expect(WorkUnit unit);

    /**
     * Prepares the unit as an XA branch. It checks quotas and reserves space durably, so that the commit of a prepared
     * branch always succeeds [LOG.md L26].
     *
     * @return stored if the branch is prepared; rejected if it definitely failed and left no trace; or unknown
     */
    CommitOutcome prepare(Xid xid, WorkUnit unit);

    /** Like {@link #prepare}, but does not wait for the log entry. Await the outcome before completing the branch. */
    PendingOutcome submitPrepare(Xid xid, WorkUnit unit);

    /**
     * Commits a prepared branch.
     *
     * @return stored; rejected with {@code XA_UNKNOWN_BRANCH} if the branch does not exist or was already completed; or
     *     unknown
     */
    CommitOutcome commitPrepared(Xid xid);

    /** Like {@link #commitPrepared}, but does not wait for the log entry. */
    PendingOutcome submitCommitPrepared(Xid xid);

    /**
     * Rolls back a prepared branch. Its messages are discarded, and its deliveries are requeued and counted as
     * attempts. The outcomes are those of {@link #commitPrepared}.
     */
    CommitOutcome rollbackPrepared(Xid xid);

    /**
     * Discards a heuristic outcome. Until then, commit and rollback are rejected with {@code XA_HEURISTIC_COMMIT} or
     * {@code XA_HEURISTIC_ROLLBACK}.
     *
     * @return stored; rejected with {@code XA_UNKNOWN_BRANCH} if the branch has no such outcome; unknown
     */
    CommitOutcome forgetHeuristic(Xid xid);

    /**
     * Returns the branches that are in doubt or have a heuristic outcome, including those from before a restart. Throws at once
     * during an outage.
     */
    List<Xid> preparedBranches();

    /**
     * Admits a work unit, reserves what it needs, and leases a slot through which the caller commits it [LOG.md L34]. The engine is then
     * responsible for the unit's deliveries. The caller must write the slot at most once, and then call {@link #completeSlot}.
     * An empty unit is a test, before which the engine repairs the procedure that writes slots.
     *
     * @throws BrokerException if the unit is rejected; it cannot take effect then. {@code NOT_SUPPORTED} if that procedure cannot be created
     */
    SlotLease leaseSlot(WorkUnit unit);

    /**
     * Reports that the transaction of a lease has ended, however it seemed to end. The slot decides the outcome: {@code Stored} once the
     * unit is in the log, or {@code XA_UNKNOWN_BRANCH} if it was rolled back or the lease was resolved earlier. After any other outcome,
     * ask again. Never blocks.
     *
     * @param awaited false lets the engine wait a few milliseconds for other leases to end
     */
    PendingOutcome completeSlot(SlotLease.Id lease, boolean awaited);

    /** Throws at once if the VPN is unavailable, where other calls would wait for {@code publishTimeout}. A failover does not throw. */
    void requireAvailable();

    /**
     * Checks that this client may publish a message. {@link #commit} and similar methods check this themselves, so call
     * it only for a message that will be committed in another client's unit.
     *
     * @return the message attributed to this client, which the other unit must publish
     * @throws io.reprise.broker.model.error.BrokerException {@code ACCESS_DENIED}
     */
    Message requirePublish(Message message);

    /**
     * Like {@link #requirePublish}, for a send in a transaction: it also refuses a queue that does not exist. Reads no database.
     *
     * @param replayedMsgId the transaction's latest message if a replay delivered it, and otherwise 0. A send that a recovery will drop needs no destination
     */
    Message requireSend(Message message, long replayedMsgId);

    /**
     * Checks that this client has a permission on an endpoint. The endpoint's owner, and clients that override
     * permissions, have all of them.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, {@code ACCESS_DENIED}
     */
    void requirePermission(EndpointKind kind, String endpointName, Permission wanted);

    /**
     * Compiles a message selector [JMS 3.1 §3.8], for consumers that do not receive through a flow.
     *
     * @param selector empty for all messages
     * @return a thread-safe predicate
     * @throws io.reprise.broker.model.error.BrokerException {@code INVALID_SELECTOR}
     */
    Predicate<ArrivedMessage> selector(String selector);

    /** Opens the consumer side of a network connection. The executor runs its handlers, and may be blocked by database reads. */
    NetworkReceivers openRemoteConnection(Executor executor);

    /**
     * Waits briefly until a live subscriber can poll the messages of the sends that its receive must see. Does nothing while the VPN is unavailable.
     *
     * @param subscription null if it is on another node
     * @param selector empty for all messages
     */
    void awaitSends(@Nullable SubscriptionLifecycle subscription, TopicFilter topic, String selector, DueSends due);

    /** Returns the store of large bodies, for a {@link BodyUpload}. May wait for the VPN to have an owner. */
    BodyStoreSpi bodies();
}
